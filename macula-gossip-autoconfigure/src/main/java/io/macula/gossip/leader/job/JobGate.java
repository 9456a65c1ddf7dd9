package io.macula.gossip.leader.job;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import io.macula.gossip.leader.Leadership;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a job may run on this instance. Jobs are identified by
 * {@link Job#name()}. An application's own {@link Leadership} shares no job state, and
 * gets the default methods.
 */
public interface JobGate {

	/**
	 * Return whether a job could begin now.
	 */
	boolean mayBegin(String job);

	/**
	 * Begin a job, which counts as running until {@link #end}.
	 * @param cron whether the call comes from a cron trigger
	 * @return {@code false} if it may not begin
	 */
	default boolean begin(String job, boolean cron) {
		return mayBegin(job);
	}

	default void end(String job) {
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
	 * Return whether this instance is a candidate whose first election is hardly over.
	 */
	default boolean isStarting() {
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
	 * A call that no cron trigger made was skipped, and will not be repeated.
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
	 * Return whether another leader has started a job since this instance joined.
	 */
	default boolean wasStartedElsewhere(String job) {
		return false;
	}

	/**
	 * Return the gate of a leadership.
	 * @param whileLeading runs whenever further jobs may be able to begin
	 */
	static JobGate of(Leadership leadership, Runnable whileLeading) {
		return (leadership instanceof Source election) ? election.jobGate(whileLeading)
				: (job) -> leadership.isLeader();
	}

	/**
	 * A leadership that shares job state.
	 */
	interface Source {

		JobGate jobGate(Runnable whileLeading);

	}

}
