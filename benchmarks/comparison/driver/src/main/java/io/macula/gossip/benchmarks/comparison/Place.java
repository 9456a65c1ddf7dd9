package io.macula.gossip.benchmarks.comparison;

import java.util.List;

/**
 * The index, ports and options of a node in its cluster.
 *
 * @param index its number, from 1
 * @param basePort the first of 100 ports reserved for the cluster
 * @param options the arguments that select a variant of the system
 */
public record Place(int index, int basePort, List<String> options) {

	/**
	 * Parse the arguments of a process.
	 * @param args index, base port and options
	 * @return the place
	 */
	public static Place of(String... args) {
		return new Place(Integer.parseInt(args[0]), Integer.parseInt(args[1]), List.of(args).subList(2, args.length));
	}

	/**
	 * Return the name by which the driver knows this node.
	 * @return the name
	 */
	public String name() {
		return "n" + this.index;
	}

	/**
	 * Return the port of this node, for systems that must be given one.
	 * @return the port
	 */
	public int port() {
		return this.basePort + this.index;
	}

	/**
	 * Return the port of the cluster's first node, for systems that need a seed node.
	 * @return the port
	 */
	public int firstPort() {
		return this.basePort + 1;
	}

}
