package io.macula.gossip.benchmarks.comparison;

/**
 * The real nodes of one system in one JVM, each with its own sockets. Used by one thread.
 */
public interface Mesh {

	/**
	 * Start one more node.
	 * @throws Exception if the system fails
	 */
	void add() throws Exception;

	/**
	 * Stop a node normally.
	 * @param index its position among the nodes of this JVM, in the order of starting
	 */
	void stop(int index);

	/**
	 * Return whether each node sees all the others, and the same leader if there is one.
	 * @param size the number of nodes in all JVMs
	 * @return whether the mesh is complete
	 */
	boolean isComplete(int size);

	/**
	 * Return what has happened so far.
	 * @return events of the form {@code kind:number}, separated by spaces
	 */
	default String events() {
		return "";
	}

}
