package io.macula.gossip.service.diagnostics;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.LongSupplier;

import io.macula.gossip.GossipNode;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.PublishedMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Converts monotonic times to wall-clock instants, with millisecond precision. The same
 * monotonic time gives the same instant until the wall clock is adjusted or the machine
 * sleeps. Thread-safe.
 */
public final class WallClock {

	private static final Duration TOLERANCE = Duration.ofSeconds(1);

	private final Clock clock;

	private final LongSupplier nanoTime;

	private Instant anchor;

	private long anchorNanos;

	public WallClock(Clock clock, LongSupplier nanoTime) {
		this.clock = clock;
		this.nanoTime = nanoTime;
		this.anchor = clock.instant();
		this.anchorNanos = nanoTime.getAsLong();
	}

	long nanoTime() {
		return this.nanoTime.getAsLong();
	}

	synchronized Instant toInstant(long nanos) {
		Instant wall = this.clock.instant();
		long now = this.nanoTime.getAsLong();
		Instant expected = this.anchor.plusNanos(now - this.anchorNanos);
		if (Duration.between(expected, wall).abs().compareTo(TOLERANCE) > 0) {
			this.anchor = wall;
			this.anchorNanos = now;
		}
		return this.anchor.plusNanos(nanos - this.anchorNanos).truncatedTo(ChronoUnit.MILLIS);
	}

	/**
	 * Return the public view of a member, with its monotonic times converted to instants.
	 */
	public GossipNode toNode(Member member, @Nullable String lastError) {
		Long connectedAt = member.connectedAt();
		PublishedMetadata published = member.published();
		return new GossipNode(member.name(), member.state(), member.address(), toInstant(member.discoveredAt()),
				(connectedAt != null) ? toInstant(connectedAt) : null, toInstant(member.lastHeardAt()), lastError,
				published.metadata(), published.application(), published.readiness().ready());
	}

}
