package io.macula.gossip.leader.election;

import java.util.concurrent.CompletableFuture;

import io.macula.gossip.leader.report.JobState;
import org.apache.commons.logging.Log;

/**
 * Decides when an instance that has lost the lead lets its successor start, and when it
 * may leave: once its listeners and jobs have returned, or after a timeout. Used under
 * the election's lock.
 *
 * @param election the election that this instance led
 * @param since when it lost leadership, in nanoseconds
 * @param revoked completes when the listeners of the revoked event have returned
 */
record Handover(Election election, long since, CompletableFuture<?> revoked) {

	/**
	 * Let the successor start once the listeners have returned, or the time is up. It
	 * skips the jobs that are still running here.
	 * @return whether the handover has ended
	 */
	boolean tryEnd(Candidate.Listeners events, JobState jobs, Log logger, long now) {
		if (now - this.since >= JobState.HANDOVER_TIMEOUT.toNanos()) {
			logger.debug("The handover has reached its timeout");
		}
		if (this.revoked.isDone()) {
			this.election.released();
		}
		if ((!this.revoked.isDone() || !jobs.running().isEmpty())
				&& now - this.since < JobState.HANDOVER_TIMEOUT.toNanos()) {
			return false;
		}
		String listener = this.revoked.isDone() ? null : events.leaveBehind();
		if (listener != null) {
			logger.warn(
					"Handing over leadership although %s has not returned within %d s. Run long tasks on a thread of their own."
						.formatted(listener, JobState.HANDOVER_TIMEOUT.toSeconds()));
		}
		this.election.released();
		return true;
	}

}
