package io.macula.gossip.benchmarks.comparison;

/**
 * Allocates port ranges to clusters. All ports are free in a new network namespace.
 */
final class Ports {

	private int next = 10_000;

	/**
	 * Return the first port of an unused range of 100.
	 */
	synchronized int next() {
		this.next += 100;
		return this.next;
	}

}
