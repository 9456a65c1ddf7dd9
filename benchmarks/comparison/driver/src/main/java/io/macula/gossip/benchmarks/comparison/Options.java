package io.macula.gossip.benchmarks.comparison;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The command-line options of {@link Comparison}.
 *
 * @param values the options and their values
 */
record Options(Map<String, String> values) {

	private static final Map<String, String> DEFAULTS = Map.ofEntries(Map.entry("--only", ""),
			Map.entry("--nodes", "5"), Map.entry("--rounds", "5"), Map.entry("--bound", "120"),
			Map.entry("--freezes", "3"), Map.entry("--missed-bound", "120"), Map.entry("--start-up", "3"),
			Map.entry("--links", "10"), Map.entry("--original", ""), Map.entry("--libcluster", ""),
			Map.entry("--consul", ""));

	private static final Map<String, String> SHORT = Map.of("--short", "", "--nodes", "1", "--rounds", "1", "--bound",
			"60", "--missed-bound", "3", "--freezes", "0", "--start-up", "1", "--links", "1");

	static final String USAGE = """
			Options (times are in seconds):
			  --only KEYS         comma-separated systems to measure; default: all but baseline
			  --nodes N           nodes that start together; default: 5
			  --rounds N          rounds of join, orderly stop and crash; default: 5
			  --bound TIME        timeout for a join, after which the system fails; default: 120
			  --freezes N         rounds of freezing a node with SIGSTOP; default: 3
			  --missed-bound TIME timeout for detecting a node as down; default: 120
			  --start-up N        starts of a web application whose allocation is measured, 0 to skip; default: 3
			  --links N           peers of a node whose added heap is measured, 0 to skip; default: 10
			  --original DIR      also measure macula, from this directory of compiled modules (ebin)
			  --libcluster DIR    also measure libcluster, from this directory of compiled modules (ebin)
			  --consul FILE       also measure Consul agents, using this executable
			  --phases            instead, divide a join into its phases, beside JGroups'
			  --short             smoke test: one join and one crash for each system""";

	static Options parse(String... args) {
		Map<String, String> values = new HashMap<>(DEFAULTS);
		Deque<String> words = new ArrayDeque<>(List.of(args));
		while (!words.isEmpty()) {
			String option = words.pop();
			if (option.equals("--short")) {
				values.putAll(SHORT);
			}
			else if (option.equals("--phases")) {
				values.put(option, "");
			}
			else if (!DEFAULTS.containsKey(option) || words.isEmpty()) {
				throw new IllegalArgumentException("Unknown option or missing value: %s%n%s".formatted(option, USAGE));
			}
			else {
				values.put(option, words.pop());
			}
		}
		return new Options(values);
	}

	boolean isShort() {
		return this.values.containsKey("--short");
	}

	boolean isPhases() {
		return this.values.containsKey("--phases");
	}

	boolean has(String option) {
		return !this.values.get(option).isEmpty();
	}

	/**
	 * Return the keys of the selected systems; an empty list means all.
	 */
	List<String> only() {
		return has("--only") ? List.of(this.values.get("--only").split(",")) : List.of();
	}

	int number(String option) {
		try {
			return Integer.parseInt(this.values.get(option));
		}
		catch (NumberFormatException ex) {
			throw new IllegalArgumentException(
					"%s must be a whole number, not '%s'".formatted(option, this.values.get(option)), ex);
		}
	}

	Duration seconds(String option) {
		return Duration.ofSeconds(number(option));
	}

	Path path(String option) {
		return Path.of(this.values.get(option));
	}

}
