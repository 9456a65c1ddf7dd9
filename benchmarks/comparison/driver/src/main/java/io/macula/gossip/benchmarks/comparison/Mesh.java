package io.macula.gossip.benchmarks.comparison;

/**
 * Real nodes of one system in one JVM, each with its own sockets. Used by one thread.
 */
public interface Mesh {

	/**
	 * Start one more node.
	 * @throws Exception if the system fails
	 */
	void add() throws Exception;

	/**
	 * Stop a node normally.
	 * @param index its position in the order of starting; the node at 0 leads
	 */
	void stop(int index);

	/**
	 * Return the number of running nodes.
	 * @return the number
	 */
	int size();

	/**
	 * Return whether each node sees all the others, and the same leader if there is one.
	 * @return whether the mesh is complete
	 */
	boolean isComplete();

	/**
	 * Return the counts of what has gone wrong so far.
	 * @return numbers that are separated by spaces
	 */
	default String faults() {
		return "";
	}

}
