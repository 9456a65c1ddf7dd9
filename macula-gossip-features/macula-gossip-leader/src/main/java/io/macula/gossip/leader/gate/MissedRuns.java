package io.macula.gossip.leader.gate;

import java.time.Instant;

/**
 * Runs of one task that happened nowhere.
 *
 * @param job the job that the task calls first
 * @param count how many
 * @param first when the first was due
 * @param last when the last was due
 * @param frequent whether the task runs at least once a minute
 * @param cause why they were missed
 */
public record MissedRuns(String job, int count, Instant first, Instant last, boolean frequent, Cause cause) {

	/**
	 * Why a run was missed.
	 */
	public enum Cause {

		/** The lead was changing, and only the latest run starts late. */
		FAILOVER,

		/** This instance led all the time, but its scheduler did not start the task. */
		BUSY_SCHEDULER,

		/** An earlier run was waiting for the election or for the other candidates. */
		WAITING,

		/**
		 * This instance lost the lead, or the task, after the others took it as started.
		 */
		ABANDONED

	}

}
