package io.macula.gossip.benchmarks.comparison;

/**
 * A node of one system, in its own process. It reports the system's membership events to
 * {@link NodeProgram}.
 */
public interface TimedNode {

	/**
	 * Join the cluster. Returns when the system's start call returns.
	 * @throws Exception if the system fails
	 */
	void start() throws Exception;

	/**
	 * Leave the cluster with an orderly stop.
	 * @throws Exception if the system fails
	 */
	void stop() throws Exception;

}
