package io.macula.gossip.announcement;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

import io.macula.gossip.NodeName;

/**
 * Caches decoded announcements. A node sends the same bytes every time, so one look-up
 * replaces the checks of signature and name.
 * <p>
 * Only accepted announcements are cached, so a sender without the secret cannot fill the
 * cache. With no secret, filling it costs the sender more than the receiver. Only the
 * last announcement of each node is kept, because anyone can replay one with the case of
 * its hexadecimal digits changed, without knowing the secret.
 */
final class CachingDecoder implements AnnouncementDecoder {

	private final AnnouncementDecoder delegate;

	private final int capacity;

	/**
	 * Keyed by the datagram as Latin-1 text. Strings are comparable, so look-ups stay
	 * fast even if a sender forces hash collisions.
	 */
	private final Map<String, Decoded> accepted = new HashMap<>();

	private final Map<NodeName, String> lastOf = new HashMap<>();

	CachingDecoder(AnnouncementDecoder delegate, int capacity) {
		this.delegate = delegate;
		this.capacity = capacity;
	}

	@Override
	public Decoded decode(byte[] buffer, int length) {
		String datagram = new String(buffer, 0, length, StandardCharsets.ISO_8859_1);
		Decoded known = this.accepted.get(datagram);
		if (known != null) {
			return known;
		}
		Decoded decoded = this.delegate.decode(buffer, length);
		if (decoded instanceof Decoded.Announcement announcement) {
			remember(datagram, announcement);
		}
		return decoded;
	}

	private void remember(String datagram, Decoded.Announcement announcement) {
		String before = this.lastOf.remove(announcement.node());
		if (before != null) {
			this.accepted.remove(before);
		}
		if (this.lastOf.size() >= this.capacity) {
			this.accepted.clear();
			this.lastOf.clear();
		}
		this.accepted.put(datagram, announcement);
		this.lastOf.put(announcement.node(), datagram);
	}

}
