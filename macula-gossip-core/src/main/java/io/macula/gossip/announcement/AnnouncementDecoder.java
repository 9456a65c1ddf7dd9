package io.macula.gossip.announcement;

/**
 * Decodes datagrams of one format. Not thread-safe: each receiving thread has its own
 * decoder.
 */
@FunctionalInterface
public interface AnnouncementDecoder {

	/**
	 * Decode one datagram. Never throws, whatever the datagram contains.
	 * @param buffer the datagram, starting at offset 0; neither retained nor modified
	 * @param length the length of the datagram in bytes
	 * @return the decoded message, or the reason for refusing it
	 */
	Decoded decode(byte[] buffer, int length);

}
