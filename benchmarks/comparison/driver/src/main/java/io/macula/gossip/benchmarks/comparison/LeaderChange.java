package io.macula.gossip.benchmarks.comparison;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Measures failover and handover with three instances, beside the baseline. The versions
 * take turns, so that a change in the machine's speed affects both.
 */
final class LeaderChange {

	private final boolean brief;

	LeaderChange(boolean brief) {
		this.brief = brief;
	}

	void measure() throws InterruptedException {
		JavaProgram program = JavaProgram.of("integrations", "integrations.LeaderNode").withJvmOptions("-Xmx128m");
		Version current = new Version("current", program);
		Version baseline = new Version("baseline", program.withBaseline());
		for (Version version : this.brief ? List.of(current, baseline)
				: List.of(baseline, current, current, baseline, current, baseline, baseline, current)) {
			replaceLeaders(version, this.brief ? 1 : 4);
		}
		Table table = new Table("Version", "Crash detected by all (ms)", "Successor is leader (ms)", "Ratio",
				"Orderly handover (ms)");
		for (Version version : List.of(current, baseline)) {
			double detection = Samples.median(version.detection);
			double failover = Samples.median(version.failover);
			table.row(version.name, detection, failover, failover / detection, Samples.median(version.handover));
		}
	}

	private static void replaceLeaders(Version version, int rounds) throws InterruptedException {
		List<NodeProcess> started = new ArrayList<>();
		Deque<NodeProcess> queue = new ArrayDeque<>();
		for (int turn = 0; turn < 2 * rounds; turn++) {
			while (queue.size() < 3) {
				NodeProcess node = NodeProcess.start("LeaderNode", version.program.command(0, 0));
				started.add(node);
				queue.add(node);
				node.require("ready");
				// Until it has queued behind the others
				node.lives(Duration.ofSeconds(4));
			}
			NodeProcess leader = queue.remove();
			leader.require("granted");
			queue.forEach(NodeProcess::forget);
			if (turn % 2 == 0) {
				long killed = leader.kill();
				version.failover.add((queue.getFirst().require("granted") - killed) / 1e6);
				long detected = Math.max(queue.getFirst().require("detected"), queue.getLast().require("detected"));
				version.detection.add((detected - killed) / 1e6);
			}
			else {
				leader.terminate();
				version.handover.add((queue.getFirst().require("granted") - leader.require("revoked")) / 1e6);
			}
		}
		started.forEach(NodeProcess::close);
	}

	/**
	 * A version of the starter, and its times in milliseconds.
	 */
	private static final class Version {

		private final String name;

		private final JavaProgram program;

		private final List<Double> detection = new ArrayList<>();

		private final List<Double> failover = new ArrayList<>();

		private final List<Double> handover = new ArrayList<>();

		Version(String name, JavaProgram program) {
			this.name = name;
			this.program = program;
		}

	}

}
