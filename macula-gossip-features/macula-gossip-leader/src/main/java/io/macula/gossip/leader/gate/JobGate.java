package io.macula.gossip.leader.gate;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import io.macula.gossip.leader.Leadership;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a job may run on this instance. A job is a {@code @LeaderOnly} method,
 * named by its bean and signature. An application's own {@link Leadership} shares no job
 * state, and gets the default methods.
 */
public interface JobGate {

	/**
	 * Return whether a job could begin now.
	 */
	boolean mayBegin(String job);

	/**
	 * Return whether this instance leads.
	 */
	default boolean leads() {
		return mayBegin("");
	}

	/**
	 * Begin a job, which counts as running until {@link #end}.
	 * @return {@code false} if it may not begin
	 */
	default boolean begin(String job) {
		return mayBegin(job);
	}

	/**
	 * Begin a further job of a run that has begun, whoever leads now.
	 */
	default void join(String job) {
	}

	default void end(String job) {
	}

	/**
	 * A call of a job has returned or thrown.
	 */
	default void completed(String job, boolean success) {
	}

	/**
	 * Return whether this instance leads, or is linked with a leader. That one skips the
	 * jobs which are running here.
	 */
	default boolean isKnownToTheLeader() {
		return leads();
	}

	default TaskLedger tasks() {
		return new TaskLedger() {

			@Override
			public @Nullable Start beginTriggered(TaskName task, String job, long due) {
				return begin(job) ? (mayWait) -> true : null;
			}

			@Override
			public boolean beginPeriodic(TaskName task, String job) {
				return begin(job);
			}

		};
	}

	/**
	 * Return whether this instance can lead only while its node in a cluster runs.
	 */
	default boolean isElectedIn(String cluster) {
		return false;
	}

	/**
	 * Return whether the node neither runs nor will start by itself, as in a test.
	 */
	default boolean isNodeOff() {
		return false;
	}

	/**
	 * If the leader's link has just closed, wait until it is known whether the leader has
	 * ended.
	 */
	default void awaitLostLeader() {
	}

	/**
	 * Begin to check that a node's silence does not mean that this instance is cut off.
	 * @return tells whether that is certain by now
	 */
	default BooleanSupplier checkReach() {
		return () -> true;
	}

	/**
	 * Wait a limited time for the result of {@link #checkReach()}.
	 */
	default void awaitReach(BooleanSupplier reached) {
	}

	/**
	 * Wait for this instance's first election, but only while its node is joining.
	 */
	default void awaitFirstElection() {
	}

	/**
	 * Return whether {@link #awaitFirstElection()} would wait.
	 */
	default boolean awaitsFirstElection() {
		return false;
	}

	/**
	 * Return whether this instance leads, or its first election may still make it the
	 * leader.
	 */
	default boolean leadsOrMayLeadSoon() {
		return false;
	}

	/**
	 * A call outside a task was skipped, and will not be repeated.
	 * @param shared whether a leader would have got the same call
	 */
	default void dropped(String job, boolean shared) {
	}

	/**
	 * Return whether a previous leader is still running a job.
	 */
	default boolean runsElsewhere(String job) {
		return false;
	}

	/**
	 * Wait for another instance to confirm, after this call, that it leads.
	 * @param silent whether the reason is a silent node. Both instances must then be sure
	 * that they are not cut off.
	 * @return completes with whether that instance can be relied on for what has just
	 * happened; {@code null} if this instance will not come to lead
	 */
	default @Nullable CompletableFuture<Boolean> awaitOtherLeader(boolean silent) {
		return null;
	}

	/**
	 * Return whether an instance that stays holds its calls for the silent nodes too.
	 */
	default boolean areCallsHeldElsewhere() {
		return false;
	}

	/**
	 * Tell the other instances that this one has a job.
	 */
	default void declare(DeclaredJob job) {
	}

	/**
	 * Tell the other instances that this one has a method that is no declared job, such
	 * as a listener.
	 */
	default void declareOther(String method) {
	}

	/**
	 * Return the gate of a leadership.
	 * @param afterStep runs after each step of the election, when further jobs may be
	 * able to begin
	 */
	static JobGate of(Leadership leadership, Runnable afterStep) {
		return (leadership instanceof Source election) ? election.jobGate(afterStep) : (job) -> leadership.isLeader();
	}

	/**
	 * A leadership that shares job state.
	 */
	interface Source {

		JobGate jobGate(Runnable afterStep);

	}

}
