package io.macula.gossip.benchmarks.comparison;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Markdown table. Each row is printed when it is added, so a long run shows progress.
 */
public final class Table {

	private final PrintStream out;

	private final List<String> titles;

	private boolean headerPrinted;

	/**
	 * Create a table on standard output.
	 * @param titles the column titles
	 */
	public Table(String... titles) {
		this(System.out, List.of(titles));
	}

	Table(PrintStream out, List<String> titles) {
		this.out = out;
		this.titles = titles;
	}

	/**
	 * Print a row.
	 * @param cells the cells; a {@link Double} is rounded to about three digits
	 */
	public void row(Object... cells) {
		if (!this.headerPrinted) {
			this.out.println();
			print(this.titles.stream());
			print(this.titles.stream().map((title) -> "---"));
			this.headerPrinted = true;
		}
		print(Arrays.stream(cells)
			.map((cell) -> (cell instanceof Double value) ? number(value) : String.valueOf(cell)));
	}

	private void print(Stream<String> cells) {
		this.out.println(cells.map((cell) -> cell.replace('|', '/').replace('\n', ' '))
			.collect(Collectors.joining(" | ", "| ", " |")));
	}

	private static String number(double value) {
		boolean whole = value >= 100 || (value >= 10 && value == Math.rint(value));
		return String.format(Locale.ROOT, whole ? "%,.0f" : (value >= 10) ? "%.1f" : "%.2f", value);
	}

}
