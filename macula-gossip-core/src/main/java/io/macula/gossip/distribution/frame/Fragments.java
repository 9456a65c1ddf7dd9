package io.macula.gossip.distribution.frame;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;

/**
 * Reads and writes fragment headers. The format is the "Distribution Header for
 * fragmented messages" of Erlang's External Term Format, with no atom cache references. A
 * slice of the unfragmented frame follows each header. Only JVM nodes exchange fragments,
 * because negotiating OTP's fragment flag would require such a header on every message.
 */
public final class Fragments {

	/**
	 * The frame bytes per fragment. With its header, a fragment fits both in the memory
	 * that a link may use without a reservation and in one loopback packet.
	 */
	public static final int BYTES = 64 * 1024 - 128;

	/**
	 * The first byte of a fragment. An unfragmented frame never begins with it.
	 */
	static final byte VERSION = (byte) 131;

	private static final byte FIRST = 69;

	private static final byte NEXT = 70;

	private static final int NEXT_HEADER = 2 + 2 * Long.BYTES;

	private static final int FIRST_HEADER = NEXT_HEADER + 1;

	private Fragments() {
	}

	/**
	 * Return the number of fragments for a frame of the given length.
	 */
	static int count(int length) {
		return (length + BYTES - 1) / BYTES;
	}

	public static byte[] header(long sequence, long id, boolean first) {
		ByteBuffer header = ByteBuffer.allocate((first) ? FIRST_HEADER : NEXT_HEADER);
		return header.put(VERSION).put((first) ? FIRST : NEXT).putLong(sequence).putLong(id).array();
	}

	/**
	 * Read a fragment header.
	 * @param input the stream to read
	 * @param length the fragment's length in bytes, including the header
	 * @return the header
	 * @throws IOException if the header is missing or invalid
	 */
	static Header read(DataInputStream input, long length) throws IOException {
		if (length <= NEXT_HEADER) {
			throw new ProtocolException("a fragment is empty");
		}
		input.readByte();
		int tag = input.readByte();
		long sequence = input.readLong();
		long id = input.readLong();
		if (tag == NEXT) {
			return new Header(false, sequence, id, length - NEXT_HEADER);
		}
		int atoms = input.readByte();
		if (tag != FIRST || sequence == 0 || id < 1 || atoms != 0) {
			throw new ProtocolException(
					"invalid first fragment: tag %d, sequence %d, id %d, %d atoms".formatted(tag, sequence, id, atoms));
		}
		if (length == FIRST_HEADER) {
			throw new ProtocolException("a fragment is empty");
		}
		return new Header(true, sequence, id, length - FIRST_HEADER);
	}

	/**
	 * A decoded fragment header.
	 *
	 * @param first whether this is the frame's first fragment
	 * @param sequence identifies the frame
	 * @param id the number of remaining fragments, including this one
	 * @param size the number of frame bytes in this fragment, at least 1
	 */
	record Header(boolean first, long sequence, long id, long size) {

	}

}
