package io.macula.gossip.testing;

import java.util.concurrent.TimeUnit;

/**
 * Prints elapsed times for the tables in the documentation. The tests themselves assert
 * only loose limits.
 */
public final class Stopwatch {

	private final long started = System.nanoTime();

	private Stopwatch() {
	}

	/**
	 * Start a stopwatch.
	 * @return the stopwatch
	 */
	public static Stopwatch start() {
		return new Stopwatch();
	}

	/**
	 * Print the elapsed time.
	 * @param what a description of the event
	 */
	public void tell(String what) {
		System.out.printf("%s after %d ms%n", what, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - this.started));
	}

}
