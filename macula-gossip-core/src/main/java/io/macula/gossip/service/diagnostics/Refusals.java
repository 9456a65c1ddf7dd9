package io.macula.gossip.service.diagnostics;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.GossipRefusal;
import io.macula.gossip.announcement.Decoded;
import org.jspecify.annotations.Nullable;

/**
 * Logs which datagrams are refused and why, and keeps the most recent refusals for status
 * queries. Thread-safe.
 */
public final class Refusals {

	private static final int MAX_REMEMBERED = 64;

	/** The number of foreign datagrams that tells a node from a stray packet. */
	private static final int PERSISTENT = 10;

	/** A sender that is still refused announces itself again within these intervals. */
	private static final int CURRENT_INTERVALS = 3;

	private static final long MIN_CURRENT_NANOS = Duration.ofSeconds(15).toNanos();

	/** A longer pause is more likely a restart than the sender's interval. */
	private static final long MAX_PAUSE_NANOS = Duration.ofMinutes(5).toNanos();

	/** One announcement can arrive several times, as by multicast and from a peer. */
	private static final long BURST_NANOS = Duration.ofSeconds(1).toNanos();

	/**
	 * The description of each result that is a refusal.
	 */
	private static final Map<AnnouncementResult, Description> DESCRIPTIONS = new EnumMap<>(AnnouncementResult.class);

	static {
		for (AnnouncementResult result : AnnouncementResult.values()) {
			Description description = description(result);
			if (description != null) {
				DESCRIPTIONS.put(result, description);
			}
		}
	}

	private final String cluster;

	private final RateLimitedLog warnings;

	private final WallClock wallClock;

	private final Map<Source, Count> counts = new LinkedHashMap<>(MAX_REMEMBERED, 0.75f, true);

	private final AtomicBoolean foreignNoticed = new AtomicBoolean();

	private final AtomicReference<@Nullable String> notice = new AtomicReference<>();

	public Refusals(String cluster, RateLimitedLog warnings, WallClock wallClock) {
		this.cluster = cluster;
		this.warnings = warnings;
		this.wallClock = wallClock;
	}

	/**
	 * Record a received datagram. Does nothing unless it was refused.
	 */
	void received(AnnouncementResult result, @Nullable RefusalCause cause, InetSocketAddress from) {
		Description description = DESCRIPTIONS.get(result);
		if (description == null) {
			return;
		}
		InetAddress source = from.getAddress();
		String explanation = (cause != null) ? cause.explanation() : description.explanation();
		long count = count(result, source, explanation);
		Supplier<String> line = () -> "Cluster '%s': Refused a datagram from %s: %s".formatted(this.cluster,
				source.getHostAddress(), explanation);
		RateLimitedLog.Kind kind = description.kind();
		if (kind != null) {
			this.warnings.defer((cause != null) ? cause.kind() : kind, line);
		}
		else if (result == AnnouncementResult.FOREIGN && (cause == null || cause.kind() == RateLimitedLog.Kind.PROTOCOL)
				&& count >= PERSISTENT && this.foreignNoticed.compareAndSet(false, true)) {
			this.notice.set(line.get());
		}
	}

	/**
	 * Return the line about the first host that keeps sending in another format, only
	 * once. It is no warning, because other programs may use the group and port.
	 */
	public @Nullable String takeNotice() {
		return this.notice.getAndSet(null);
	}

	/**
	 * Return the refusals, the most recent last.
	 */
	public synchronized List<GossipRefusal> list() {
		List<GossipRefusal> refusals = new ArrayList<>();
		this.counts.forEach((source, count) -> refusals.add(new GossipRefusal(source.reason(), source.address(),
				count.number, this.wallClock.toInstant(count.lastAt), count.explanation)));
		return refusals;
	}

	/**
	 * Return whether a refusal is recent enough to say something about the present. A
	 * refused sender's interval is known only from the pause between its datagrams.
	 * @param refusal an element of {@link #list()}
	 * @param interval this node's announcement interval
	 */
	public synchronized boolean isCurrent(GossipRefusal refusal, Duration interval) {
		Source source = new Source(refusal.reason(), refusal.source());
		// A lookup would change the order of the map
		for (Map.Entry<Source, Count> entry : this.counts.entrySet()) {
			if (entry.getKey().equals(source)) {
				Count count = entry.getValue();
				long expected = CURRENT_INTERVALS * Math.max(interval.toNanos(), count.pause);
				return this.wallClock.nanoTime() - count.lastAt < Math.max(expected, MIN_CURRENT_NANOS);
			}
		}
		return false;
	}

	public static AnnouncementResult result(Decoded.Refusal refusal) {
		return switch (refusal) {
			case FOREIGN -> AnnouncementResult.FOREIGN;
			case MALFORMED -> AnnouncementResult.MALFORMED;
			case UNSIGNED -> AnnouncementResult.UNSIGNED;
			case FORGED -> AnnouncementResult.FORGED;
			case STALE, REPEATED -> AnnouncementResult.STALE;
		};
	}

	private synchronized long count(AnnouncementResult reason, InetAddress address, String explanation) {
		long now = this.wallClock.nanoTime();
		Count count = this.counts.computeIfAbsent(new Source(reason, address), (source) -> new Count(now));
		count.add(now);
		count.explanation = explanation;
		if (this.counts.size() > MAX_REMEMBERED) {
			this.counts.remove(this.counts.keySet().iterator().next());
		}
		return count.number;
	}

	private static @Nullable Description description(AnnouncementResult result) {
		return switch (result) {
			case SENT, FAILED, ACCEPTED, PROOF, OWN -> null;
			case FOREIGN -> new Description(null,
					"the datagram is not an announcement in this cluster's protocol. Another program uses this "
							+ "port, or the sender has a different macula.gossip.protocol.");
			case MALFORMED ->
				new Description(RateLimitedLog.Kind.MALFORMED, "the announcement has no valid node name.");
			case UNSIGNED -> new Description(RateLimitedLog.Kind.UNSIGNED,
					"the announcement is not signed, but this node has a secret. If the sender belongs to this "
							+ "cluster, set the same macula.gossip.secret there.");
			case FORGED -> new Description(RateLimitedLog.Kind.FORGED,
					"the announcement was signed with a different secret. If the sender belongs to this "
							+ "cluster, set the same macula.gossip.secret on both nodes.");
			case STALE -> new Description(RateLimitedLog.Kind.STALE,
					"the leave message is stale, or came from a host other than the node's. Check that both clocks are synchronized.");
			case FULL -> new Description(RateLimitedLog.Kind.FULL,
					"the announcement is from a new node, but the node table or the quota for its address is full. "
							+ "Raise macula.gossip.max-nodes, or set macula.gossip.secret if the nodes do not belong to this cluster.");
			case LIMITED -> new Description(null, "the sender exceeded the rate limit for authentication challenges.");
			case CONFLICT -> new Description(RateLimitedLog.Kind.CONFLICT,
					"the announcement has this node's own name. Set a unique macula.gossip.node-name on each node.");
		};
	}

	/**
	 * How a refusal is reported.
	 *
	 * @param kind the kind of warning, or {@code null} if none is logged
	 * @param explanation the problem and its fix
	 */
	private record Description(RateLimitedLog.@Nullable Kind kind, String explanation) {

	}

	private record Source(AnnouncementResult reason, InetAddress address) {

	}

	private static final class Count {

		private long number;

		private long lastAt;

		private long burstAt;

		/** The silence before the latest burst, or 0 if it is unknown. */
		private long pause;

		private String explanation = "";

		Count(long now) {
			this.burstAt = now;
		}

		void add(long now) {
			if (now - this.burstAt > BURST_NANOS) {
				this.pause = (now - this.lastAt <= MAX_PAUSE_NANOS) ? now - this.lastAt : 0;
				this.burstAt = now;
			}
			this.number++;
			this.lastAt = now;
		}

	}

}
