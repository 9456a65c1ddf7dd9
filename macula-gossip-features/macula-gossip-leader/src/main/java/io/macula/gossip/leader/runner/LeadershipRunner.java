package io.macula.gossip.leader.runner;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.gate.JobGate;

import org.springframework.context.ApplicationContext;

/**
 * The state behind the {@link GossipLeadership} bean: an election, or the fixed role of a
 * standalone instance. The methods are those of the bean. Thread-safe.
 */
interface LeadershipRunner {

	boolean isLeader();

	Optional<NodeName> getLeader();

	default boolean isQueued() {
		return isLeader();
	}

	void stepDown(Leadership source);

	/**
	 * Replace the election with a test's decision. A fixed role stays as it is.
	 */
	default void override(Leadership source, boolean leader) {
	}

	/**
	 * Return how many cron runs this instance has reported as missed.
	 */
	default long missedRuns() {
		return 0;
	}

	default List<String> warnings(GossipClusterService cluster) {
		return List.of();
	}

	/**
	 * Begin to follow the cluster's membership.
	 */
	default void observe(ApplicationContext context) {
	}

	JobGate jobGate(Leadership leadership, Runnable afterStep);

	void start();

	/**
	 * Note that the context has begun to close. Does not block.
	 */
	default void closing() {
	}

	/**
	 * Step down, and wait for the handover.
	 * @param timeout the longest wait
	 */
	void stop(Duration timeout);

	LeadershipEvents events();

	/**
	 * Return whether a job is running here that another instance could start.
	 */
	default boolean hasRunningJobs() {
		return false;
	}

	/**
	 * Wait until the jobs have ended, and the other instances know that.
	 */
	default void awaitJobs(Duration timeout) {
	}

	boolean isRunning();

	void close();

}
