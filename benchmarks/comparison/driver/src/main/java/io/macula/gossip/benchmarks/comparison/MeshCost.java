package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Measures what idling and one membership change cost a real mesh, and whether a large
 * one holds through a rolling restart. The baseline is the first row of
 * {@code .ci/releases}.
 */
final class MeshCost {

	private static final int ROUNDS = 5;

	private static final int LEADER_ROUNDS = 3;

	/** Each link has one keep-alive in this time. */
	private static final int IDLE_SECONDS = 15;

	private static final int REPLACED = 10;

	private final boolean brief;

	private final Ports ports = new Ports();

	MeshCost(boolean brief) {
		this.brief = brief;
	}

	void measure() throws IOException, InterruptedException {
		Table table = new Table("System", "Nodes", "Idle (% of a core for each node)", "Join (segments)",
				"Join (CPU s)", "Stop (segments)", "Stop (CPU s)", "Leader's stop (segments)", "Leader's stop (CPU s)");
		JavaProgram ours = JavaProgram.of("integrations", "integrations.GossipMesh", "leader");
		measure(table, "with a leader", ours, 10, 40, 100);
		measure(table, "without a leader", JavaProgram.of("integrations", "integrations.GossipMesh", "none"), 10, 40,
				100);
		measure(table, "baseline, with a leader", ours.withBaseline(), 10, 40);
		measure(table, "JGroups", JavaProgram.of("jgroups", "jgroups.JGroupsMesh"), 10, 40, 100);
	}

	private void measure(Table table, String system, JavaProgram program, int... sizes)
			throws IOException, InterruptedException {
		try (NodeProcess mesh = start(program)) {
			for (int size : this.brief ? new int[] { 3 } : sizes) {
				grow(mesh, size);
				Usage idle = Usage.of(mesh, "idle " + (this.brief ? 3 : IDLE_SECONDS));
				List<Usage> stops = new ArrayList<>();
				List<Usage> joins = new ArrayList<>();
				List<Usage> leaderStops = new ArrayList<>();
				for (int round = 0; round < (this.brief ? 1 : ROUNDS); round++) {
					stops.add(Usage.of(mesh, "stop " + (size - 1)));
					joins.add(Usage.of(mesh, "grow " + size));
				}
				for (int round = 0; round < (this.brief ? 1 : LEADER_ROUNDS); round++) {
					leaderStops.add(Usage.of(mesh, "stop 0"));
					grow(mesh, size);
				}
				ToDoubleFunction<Usage> segments = (usage) -> Math
					.rint(Math.max(0, usage.segments() - idle.segments() / idle.seconds() * usage.seconds()));
				table.row(system, size, 100 * idle.cpu() / idle.seconds() / size, median(joins, segments),
						median(joins, Usage::cpu), median(stops, segments), median(stops, Usage::cpu),
						median(leaderStops, segments), median(leaderStops, Usage::cpu));
			}
		}
	}

	/**
	 * Replace nodes in turn, with a cron job every second. Every third one is the leader.
	 */
	void rollingRestart() throws IOException, InterruptedException {
		int size = this.brief ? 3 : 100;
		try (NodeProcess mesh = start(JavaProgram.of("integrations", "integrations.GossipMesh", "job"))) {
			grow(mesh, size);
			long begun = System.nanoTime();
			for (int turn = 0; turn < (this.brief ? 2 : REPLACED); turn++) {
				mesh.ask("replace " + ((turn % 3 == 0) ? 0 : size / 2));
			}
			double seconds = (System.nanoTime() - begun) / 1e9;
			mesh.ask("idle 6");
			String[] faults = mesh.ask("faults 0").split(" ");
			new Table("Nodes", "Restart (s)", "False downs", "Second leaders", "Runs", "Repeated runs", "Missed runs")
				.row(size, seconds, faults[0], faults[1], faults[2], faults[3], faults[4]);
		}
	}

	private NodeProcess start(JavaProgram program) {
		NodeProcess.setDefaultTimeout(Duration.ofMinutes(15));
		return NodeProcess.start("mesh",
				program.withJvmOptions("-XX:TieredStopAtLevel=1", "-Xms4g", "-Xmx4g").command(0, this.ports.next()));
	}

	private static void grow(NodeProcess mesh, int size) throws IOException, InterruptedException {
		mesh.ask("grow " + size);
	}

	private static double median(List<Usage> rounds, ToDoubleFunction<Usage> value) {
		return Samples.median(Samples.sorted(rounds.stream().mapToDouble(value).toArray()));
	}

	private record Usage(double segments, double cpu, double seconds) {

		static Usage of(NodeProcess mesh, String command) throws IOException, InterruptedException {
			double[] values = Stream.of(mesh.ask(command).split(" ")).mapToDouble(Double::parseDouble).toArray();
			return new Usage(values[0], values[1], values[2]);
		}

	}

}
