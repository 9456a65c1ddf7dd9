package io.macula.gossip.simulation;

import java.util.PriorityQueue;

/**
 * A scheduler with a simulated millisecond clock. Actions that are due at the same time
 * run in the order in which they were scheduled.
 */
final class Timeline {

	private final PriorityQueue<Planned> planned = new PriorityQueue<>();

	private long count;

	private int now = -1;

	int now() {
		return this.now;
	}

	/**
	 * Schedule an action.
	 * @param delay the delay in milliseconds; a value below 1 is treated as 1
	 * @param action the action to run
	 */
	void after(int delay, Runnable action) {
		this.planned.add(new Planned(this.now + Math.max(1, delay), this.count++, action));
	}

	/**
	 * Advance the clock by one millisecond and run the actions that are due.
	 */
	void advance() {
		this.now++;
		while (!this.planned.isEmpty() && this.planned.peek().at <= this.now) {
			this.planned.remove().action.run();
		}
	}

	/**
	 * A scheduled action.
	 *
	 * @param at the simulated time in milliseconds at which the action is due
	 * @param number the sequence number, which orders actions that are due at the same
	 * time
	 * @param action the action to run
	 */
	private record Planned(int at, long number, Runnable action) implements Comparable<Planned> {

		@Override
		public int compareTo(Planned other) {
			return (this.at != other.at) ? Integer.compare(this.at, other.at) : Long.compare(this.number, other.number);
		}

	}

}
