package io.macula.gossip.announcement;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

import io.macula.gossip.NodeName;

/**
 * Remembers announcements. A node sends the same bytes every time, so one look-up stands
 * for the check of its signature and name.
 * <p>
 * Only what the delegate accepted is remembered, so nobody without the secret can fill
 * the memory; with no secret, filling it costs the sender more than it costs us. Of each
 * node only the last one is: who repeats an announcement can vary it, by the case of its
 * digits, without having the secret.
 */
final class CachingDecoder implements AnnouncementDecoder {

	private final AnnouncementDecoder delegate;

	private final int capacity;

	/**
	 * By the datagram as Latin-1 text. Strings are comparable, so a look-up stays fast
	 * even if a sender makes their hashes collide.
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
