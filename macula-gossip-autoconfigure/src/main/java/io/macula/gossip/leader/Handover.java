package io.macula.gossip.leader;

import java.time.Duration;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * The time from the loss of leadership until the successor may start. Used under the
 * election's lock.
 *
 * @param election the election that this instance led
 * @param since when it lost leadership, in nanoseconds
 * @param revoked completes when the listeners of the revoked event have returned
 */
record Handover(Election election, long since, CompletableFuture<?> revoked) {

	/**
	 * Below the 30 s that Spring Boot allows for a shutdown phase.
	 */
	static final Duration TIMEOUT = Duration.ofSeconds(20);

	private static final Log logger = LogFactory.getLog(Leadership.class);

	/**
	 * Let the successor start if the listeners and jobs have returned, or the time is up.
	 * @return whether the handover has ended
	 */
	boolean tryEnd(LeadershipEvents events, JobState jobs, long now) {
		if ((!this.revoked.isDone() || !jobs.running().isEmpty()) && now - this.since < TIMEOUT.toNanos()) {
			return false;
		}
		String listener = this.revoked.isDone() ? null : events.leaveBehind();
		if (listener != null) {
			logger.warn(
					"Handing over leadership although %s has not returned within %d s. Run long tasks on a thread of their own."
						.formatted(listener, TIMEOUT.toSeconds()));
		}
		if (!jobs.running().isEmpty()) {
			logger.warn(
					"Handing over leadership although the @LeaderOnly methods %s are still running. The successor skips them while this instance runs them and is connected."
						.formatted(new TreeSet<>(jobs.running())));
		}
		this.election.released();
		return true;
	}

}
