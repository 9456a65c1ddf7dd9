package io.macula.gossip.leader.election;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.LongSupplier;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an instance from leading while it may be cut off, because the other side of a
 * partition has a leader. The wait is limited, because the silent hosts may really have
 * failed. Used under the election's lock, except for its warnings.
 */
final class MinorityWait {

	private final Duration limit;

	private final Log logger;

	private final LongSupplier wallClock;

	/** When the wait for the latest silent losses began. */
	private @Nullable Long since;

	private Instant until = Instant.EPOCH;

	private boolean waiting;

	private volatile List<String> warnings = List.of();

	MinorityWait(Duration limit, Log logger, LongSupplier wallClock) {
		this.limit = limit;
		this.logger = logger;
		this.wallClock = wallClock;
	}

	List<String> warnings() {
		return this.warnings;
	}

	/**
	 * Return whether this instance must not lead now.
	 */
	boolean step(CutOffCheck check, Election election, long now) {
		boolean cutOff = check.isCutOff(election);
		if (check.hasNewLosses()) {
			this.since = null;
		}
		if (cutOff && this.since == null) {
			this.since = now;
			this.until = Instant.ofEpochMilli(this.wallClock.getAsLong())
				.plus(this.limit)
				.truncatedTo(ChronoUnit.SECONDS);
		}
		boolean waiting = cutOff && this.since != null && now - this.since < this.limit.toNanos();
		this.warnings = waiting ? List.of(check.describe(election)
				+ " It does not lead until %s, unless it reaches half again. Check the network, or start the missing instances."
					.formatted(this.until))
				: List.of();
		if (waiting != this.waiting) {
			this.waiting = waiting;
			report(cutOff);
		}
		return waiting;
	}

	private void report(boolean cutOff) {
		if (this.waiting) {
			this.warnings.forEach(this.logger::warn);
		}
		else if (cutOff) {
			this.logger.warn(
					"This instance may lead again, because macula.gossip.leader.minority-wait has passed. If the silent instances are still running, both sides run the jobs.");
		}
		else {
			this.logger.info("This instance may lead again, because it reaches half of the candidates that it had.");
		}
	}

}
