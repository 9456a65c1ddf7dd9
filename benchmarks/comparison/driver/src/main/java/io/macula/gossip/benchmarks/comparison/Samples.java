package io.macula.gossip.benchmarks.comparison;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The measurements and failures of one run.
 */
final class Samples {

	private final List<Sample> samples = new ArrayList<>();

	private final Map<String, String> failures = new ConcurrentHashMap<>();

	synchronized void add(String system, Measure measure, double value) {
		this.samples.add(new Sample(system, measure, value));
	}

	/**
	 * Run a step for a system, unless one of its earlier steps failed. An exception is
	 * recorded as the system's failure.
	 */
	void attempt(String system, Attempt attempt) {
		if (!this.failures.containsKey(system)) {
			try {
				attempt.run();
			}
			catch (Exception ex) {
				this.failures.put(system, String.valueOf(ex.getMessage()));
			}
		}
	}

	Map<String, String> failures() {
		return this.failures;
	}

	/**
	 * Return the values, in ascending order.
	 */
	double[] values(String system, Measure measure) {
		return this.samples.stream()
			.filter((sample) -> sample.system().equals(system) && sample.measure() == measure)
			.mapToDouble(Sample::value)
			.sorted()
			.toArray();
	}

	/**
	 * Return one system's median divided by another's.
	 */
	OptionalDouble ratio(String system, String other, Measure measure) {
		double[] values = values(system, measure);
		double[] others = values(other, measure);
		if (values.length == 0 || others.length == 0 || Double.isInfinite(median(values)) || !(median(others) > 0)) {
			return OptionalDouble.empty();
		}
		return OptionalDouble.of(median(values) / median(others));
	}

	/**
	 * Return the median. For an even count, this is the mean of the two middle values.
	 * @param sorted the values, in ascending order; at least one
	 * @return the median
	 */
	static double median(double[] sorted) {
		return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
	}

	static double median(List<Double> values) {
		return median(values.stream().mapToDouble(Double::doubleValue).sorted().toArray());
	}

	static double[] sorted(double... values) {
		double[] sorted = values.clone();
		Arrays.sort(sorted);
		return sorted;
	}

	/**
	 * A measurement step that may fail.
	 */
	interface Attempt {

		void run() throws Exception;

	}

	private record Sample(String system, Measure measure, double value) {

	}

}
