package io.macula.gossip.benchmarks.comparison;

import java.util.Locale;

/**
 * What is measured, each a column of the table.
 */
enum Measure {

	COLD_START("cold start"),

	JOIN_SEES("newcomer sees all"),

	JOIN_SEEN("all see newcomer"),

	JOIN_CALL("its start call"),

	JOIN_PROCESS("process start to full view"),

	LEAVE("orderly stop"),

	KILL("crash"),

	FREEZE("freeze"),

	HEAP("added heap MB"),

	CPU("CPU s a minute"),

	RESIDENT("resident MB");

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
	 * Write a value of this measure, with its unit if that is one of time.
	 * @param value seconds, CPU seconds or megabytes
	 * @return the text
	 */
	private String text(double value) {
		if (Double.isInfinite(value)) {
			return "not seen";
		}
		if (this == CPU || this == HEAP) {
			return String.format(Locale.ROOT, "%.2f", value);
		}
		if (this == RESIDENT) {
			return String.format(Locale.ROOT, "%.0f", value);
		}
		if (value >= 10) {
			return String.format(Locale.ROOT, "%.1f s", value);
		}
		return String.format(Locale.ROOT, (Math.abs(value) < 0.01) ? "%.1f ms" : "%.0f ms", value * 1000);
	}

}
