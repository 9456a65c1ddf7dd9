package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import io.macula.gossip.benchmarks.comparison.DiscoveryScenario.Result;

/**
 * Runs the {@link DiscoveryScenario} for each system, and prints one table.
 */
public final class DiscoveryComparison {

	private static final String USAGE = """
			Options:
			  --only KEYS  comma-separated systems: ours, ours-tls, eureka-tuned, eureka; default: all
			  --start-up   measure only the start-up time, of all systems
			  --short      one round, of ours alone unless --only is given""";

	/** Seconds between two requests to one of two instances. */
	private static final double RESOLUTION = 0.02;

	private DiscoveryComparison() {
	}

	/**
	 * Measure, and print the table.
	 * @param args see {@link #USAGE}
	 * @throws Exception if a process cannot be started
	 */
	public static void main(String[] args) throws Exception {
		List<DiscoverySystem> systems = List.of();
		boolean once = false;
		boolean startUp = false;
		try {
			for (int i = 0; i < args.length; i++) {
				if (args[i].equals("--short")) {
					once = true;
				}
				else if (args[i].equals("--start-up")) {
					startUp = true;
				}
				else if (args[i].equals("--only") && i + 1 < args.length) {
					systems = Stream.of(args[++i].split(",")).map(DiscoverySystem::of).toList();
				}
				else {
					throw new IllegalArgumentException("Unknown option or missing value: " + args[i]);
				}
			}
		}
		catch (IllegalArgumentException ex) {
			System.err.println(ex.getMessage() + System.lineSeparator() + USAGE);
			System.exit(2);
		}
		if (startUp && NetworkNamespace.here()) {
			DiscoveryStartUp.measure(once ? 1 : 14);
			System.exit(0);
		}
		if (systems.isEmpty()) {
			systems = once ? List.of(DiscoverySystem.OURS) : DiscoverySystem.ALL;
		}
		System.exit(NetworkNamespace.here() ? measure(systems, once)
				: NetworkNamespace.run(DiscoveryComparison.class, args));
	}

	private static int measure(List<DiscoverySystem> systems, boolean once) throws IOException, InterruptedException {
		System.out.println(Machine.describe());
		String load = Machine.load();
		Table table = new Table("System", "Rounds", "Failed requests in rolling restart", "SIGKILL to last request",
				"Failed requests after SIGKILL", "Ready to first request");
		Map<DiscoverySystem, Result> results = new HashMap<>();
		Ports ports = new Ports();
		int status = 0;
		for (DiscoverySystem system : systems) {
			int rounds = once ? 1 : system.rounds();
			try (DiscoveryScenario scenario = new DiscoveryScenario(system, ports)) {
				Result result = scenario.run(rounds);
				results.put(system, result);
				table.row(system.title(), rounds, result.restart().failed() + " of " + result.restart().total(),
						summary(result.killToLast()), result.kill().failed(), summary(result.readyToFirst()));
			}
			catch (IllegalStateException | IOException ex) {
				System.err.println("Failed to measure %s: %s".formatted(system.key(), ex.getMessage()));
				status = 1;
			}
		}
		Result ours = results.get(DiscoverySystem.OURS);
		Result tuned = results.get(DiscoverySystem.EUREKA_TUNED);
		if (ours != null && tuned != null) {
			table.row("ours / tuned Eureka", "", "", ratio(ours.killToLast(), tuned.killToLast()), "",
					ratio(ours.readyToFirst(), tuned.readyToFirst()));
		}
		System.out.printf(
				"%nTimes are medians and ranges. Each instance gets a request every 20 ms, "
						+ "so a ratio counts a shorter time as 20 ms.%nLoad before and after: %s, %s%n",
				load, Machine.load());
		return status;
	}

	private static String summary(List<Double> times) {
		return Measure.KILL.summary(sorted(times))
			.replace("not seen", "> " + DiscoveryScenario.LIMIT.toSeconds() + " s");
	}

	private static String ratio(List<Double> times, List<Double> others) {
		double time = Math.max(RESOLUTION, Samples.median(sorted(times)));
		double other = Math.max(RESOLUTION, Samples.median(sorted(others)));
		return Double.isFinite(time + other) ? String.format(Locale.ROOT, "%.3f", time / other) : "unknown";
	}

	private static double[] sorted(List<Double> times) {
		return times.stream().mapToDouble(Double::doubleValue).sorted().toArray();
	}

}
