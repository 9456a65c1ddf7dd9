package io.macula.gossip.announcement;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

import io.macula.gossip.NodeName;

/**
 * Reads datagrams of the {@link AuthenticatedGossipFormat}, and refuses a replayed one.
 */
final class AuthenticatedGossipDecoder implements AnnouncementDecoder {

	/** The default of libcluster's {@code max_clock_skew}. */
	private static final long MAX_SKEW_MILLIS = 30_000;

	/** A round's datagrams arrive at several sockets, which are read in any order. */
	private static final long REORDER_MILLIS = 1_000;

	private final List<Seal> seals;

	private final Clock clock;

	/** The latest times of each node. Only a holder of the key can add one. */
	private final Map<NodeName, NavigableSet<Long>> accepted = new HashMap<>();

	private long sweptAt;

	AuthenticatedGossipDecoder(List<Secret> secrets, Clock clock) {
		this.seals = secrets.stream().map(Seal::new).toList();
		this.clock = clock;
	}

	@Override
	public Decoded decode(byte[] buffer, int length) {
		if (!Seal.hasHeader(buffer, length)) {
			return Decoded.Refusal.FOREIGN;
		}
		for (Seal seal : this.seals) {
			byte[] plain = seal.open(buffer, length);
			if (plain != null) {
				return (plain.length > Long.BYTES) ? read(ByteBuffer.wrap(plain)) : Decoded.Refusal.MALFORMED;
			}
		}
		return Decoded.Refusal.FORGED;
	}

	private Decoded read(ByteBuffer plain) {
		long time = plain.getLong();
		String name = StandardCharsets.UTF_8.decode(plain).toString();
		if (name.indexOf('\uFFFD') != -1 || !NodeName.isValid(name)) {
			return Decoded.Refusal.MALFORMED;
		}
		long now = this.clock.millis();
		if (time < now - MAX_SKEW_MILLIS || time > now + MAX_SKEW_MILLIS) {
			return Decoded.Refusal.STALE;
		}
		if (Math.abs(now - this.sweptAt) > MAX_SKEW_MILLIS) {
			this.sweptAt = now;
			this.accepted.values().removeIf((times) -> times.last() < now - MAX_SKEW_MILLIS);
		}
		NodeName node = new NodeName(name);
		return isNew(node, time) ? new Decoded.Announcement(node, 0) : Decoded.Refusal.REPEATED;
	}

	private boolean isNew(NodeName node, long time) {
		NavigableSet<Long> times = this.accepted.computeIfAbsent(node, (key) -> new TreeSet<>());
		boolean added = times.add(time);
		times.headSet(times.last() - REORDER_MILLIS).clear();
		return added && times.contains(time);
	}

}
