package io.macula.gossip.leader.gate;

import org.jspecify.annotations.Nullable;

/**
 * Knows which runs of the scheduler's tasks the leaders have started. A due time is
 * <em>accounted for</em> once its run has started, or will not. Implementations are
 * thread-safe, and times are in milliseconds since the epoch.
 */
public interface TaskLedger {

	/**
	 * Begin the first job of a run that has a due time. If the result is not
	 * {@code null}, {@link JobGate#end} must follow.
	 * @return {@code null} if it may not begin here
	 */
	@Nullable Start beginTriggered(TaskName task, String job, long due);

	/**
	 * Begin the first job of a run that has no due time. If it may, {@link JobGate#end}
	 * must follow.
	 */
	boolean beginPeriodic(TaskName task, String job);

	/**
	 * Return whether a skipped run is still to start on some leader.
	 */
	default boolean isOwed(TaskName task, long due) {
		return false;
	}

	/**
	 * Return whether another leader has started a periodic task since this instance
	 * linked.
	 */
	default boolean wasStartedElsewhere(TaskName task, String job) {
		return false;
	}

	/**
	 * Return whether a job is declared to run once on each leader.
	 */
	default boolean isStartUpTask(String job) {
		return false;
	}

	/**
	 * Return the last due time that is accounted for: 0 if there is none, and
	 * {@link Long#MAX_VALUE} if the runs of other instances are unknown.
	 */
	default long accountedUntil(TaskName task) {
		return Long.MAX_VALUE;
	}

	/**
	 * Account for the due times up to one, on behalf of this instance.
	 */
	default void accountFor(TaskName task, long due) {
	}

	/**
	 * Count a run that has got its thread.
	 */
	default void runStarted(TaskName task, long due, boolean late) {
	}

	/**
	 * Account for a run that has made no call, if this instance leads.
	 */
	default void ranWithoutCall(TaskName task, long due) {
	}

	/**
	 * Return the last run that this instance has started.
	 */
	default @Nullable LastStart lastStartHere(TaskName task) {
		return null;
	}

	/**
	 * Tell the other instances that this one has a task with a trigger, or no longer.
	 */
	default void declare(TaskName task, boolean present) {
	}

	/**
	 * Report the runs of a task that happened nowhere.
	 */
	default void missed(MissedRuns runs) {
	}

	/**
	 * The start of a run, which the other candidates have to learn of first. A successor
	 * would otherwise repeat it.
	 */
	interface Start {

		/**
		 * Return what {@link TaskLedger#accountedUntil} was before this run.
		 */
		default long accountedBefore() {
			return Long.MAX_VALUE;
		}

		/**
		 * Return whether this instance has led ever since the task's previous run.
		 */
		default boolean isSameTerm() {
			return false;
		}

		/**
		 * Return whether {@link #await} would return at once.
		 */
		default boolean isDecided() {
			return true;
		}

		/**
		 * Wait for the other candidates, and return whether the run may proceed.
		 * @param mayWait whether this thread may block; if not, it proceeds if this
		 * instance leads
		 */
		boolean await(boolean mayWait);

	}

	/**
	 * A run that has started.
	 *
	 * @param job the job of its first call
	 * @param due its due time
	 */
	record LastStart(String job, long due) {
	}

}
