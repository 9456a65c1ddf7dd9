package io.macula.gossip.benchmarks.comparison;

import java.util.Locale;

/**
 * The measured quantities. Each is a column of the table.
 */
enum Measure {

	JOIN_SEEN("start call to seen by all"),

	JOIN_PROCESS("process start to full view"),

	LEAVE("orderly stop"),

	KILL("crash"),

	FREEZE("freeze"),

	HEAP("added heap MB");

	private final String title;

	Measure(String title) {
		this.title = title;
	}

	String title() {
		return this.title;
	}

	/**
	 * Return the median and the range of some values.
	 * @param sorted the values, in ascending order
	 * @return the text; empty without values
	 */
	String summary(double... sorted) {
		if (sorted.length == 0) {
			return "";
		}
		double median = Samples.median(sorted);
		if (sorted.length == 1 || Double.isInfinite(median)) {
			return text(median);
		}
		return "%s (%s to %s)".formatted(text(median), text(sorted[0]), text(sorted[sorted.length - 1]));
	}

	/**
	 * Format a value of this measure. Only times include their unit.
	 * @param value seconds or megabytes
	 * @return the text
	 */
	private String text(double value) {
		if (Double.isInfinite(value)) {
			return "not seen";
		}
		if (this == HEAP) {
			return String.format(Locale.ROOT, "%.2f", value);
		}
		if (value >= 10) {
			return String.format(Locale.ROOT, "%.1f s", value);
		}
		return String.format(Locale.ROOT, (Math.abs(value) < 0.01) ? "%.1f ms" : "%.0f ms", value * 1000);
	}

}
