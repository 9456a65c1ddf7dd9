package io.macula.gossip.benchmarks.scale;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Callable;

import io.macula.gossip.benchmarks.comparison.Table;

/**
 * Runs measurements, and continues with the next one after a timeout or a failed process.
 */
final class Attempts {

	private static boolean complete = true;

	private Attempts() {
	}

	/**
	 * Return whether every measurement succeeded.
	 */
	static boolean complete() {
		return complete;
	}

	/**
	 * Run a measurement that prints a row, or print a row that reports its failure.
	 */
	static void row(Table table, Object title, Measurement measurement) throws Exception {
		try {
			measurement.take();
		}
		catch (IllegalStateException | IOException | UncheckedIOException ex) {
			table.row(title, failure(ex));
		}
	}

	/**
	 * Return the result of a measurement, or a cell that reports its failure.
	 */
	static Object cell(Callable<Double> measurement) throws Exception {
		try {
			return measurement.call();
		}
		catch (IllegalStateException ex) {
			return failure(ex);
		}
	}

	private static String failure(Exception ex) {
		complete = false;
		System.err.println(ex);
		return (ex instanceof IllegalStateException) ? "not in time" : "failed";
	}

	/**
	 * A measurement that throws {@link IllegalStateException} on a timeout.
	 */
	interface Measurement {

		void take() throws Exception;

	}

}
