package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures what idling and one membership change cost a real mesh, and whether a large
 * one holds through a rolling restart.
 */
final class MeshCost {

	/**
	 * One JVM would have 10,000 threads. Starting one and reaching a safepoint would then
	 * cost more than the nodes' work.
	 */
	private static final int JVMS_OF_LARGE = 5;

	private static final Duration AFTERMATH = Duration.ofSeconds(3);

	/** Each link has one keep-alive in this time. */
	private static final Duration IDLE = Duration.ofSeconds(15);

	/**
	 * Up to this size, nodes join without a break. Beyond it, that overloads two cores.
	 */
	private static final int BUSY = 60;

	private static final List<String> COSTS = List.of("System", "Nodes", "Idle (% of a core for each node)",
			"Join (connections)", "Join (segments)", "Join (CPU s)", "Stop (segments)", "Stop (CPU s)",
			"Leader's stop (segments)", "Leader's stop (datagrams)", "Leader's stop (CPU s)");

	private static final List<String> FAULTS = List.of("False downs", "Leaders", "Two at once", "Runs", "Repeated",
			"Missed");

	private final boolean brief;

	private final Ports ports = new Ports();

	MeshCost(boolean brief) {
		this.brief = brief;
	}

	/**
	 * Measure 10 and 40 nodes in one JVM.
	 */
	void measureSmall() throws IOException, InterruptedException {
		Table table = new Table(COSTS.toArray(String[]::new));
		measure(table, "with a leader", ours("leader"));
		measure(table, "without a leader", ours("none"));
		measure(table, "JGroups", jgroups());
	}

	/**
	 * Compare an idle mesh of 40 candidates with one of two candidates and 38 others.
	 */
	void measureIdle() throws IOException, InterruptedException {
		Table table = new Table("Candidates", "Idle (segments/s)", "Idle (% of a core)");
		int size = this.brief ? 3 : 40;
		for (boolean all : List.of(true, false)) {
			try (MeshProcesses mesh = new MeshProcesses(ours(all ? "leader" : "two"), 1, this.ports.next())) {
				mesh.grow(size);
				// The keep-alives of new links have not begun
				idle(mesh);
				List<Usage> rounds = List.of(idle(mesh), idle(mesh), idle(mesh));
				table.row((all ? size : 2) + " of " + size,
						median(rounds, (usage) -> usage.segments() / usage.seconds()),
						median(rounds, (usage) -> 100 * usage.cpu() / usage.seconds()));
			}
		}
	}

	private Usage idle(MeshProcesses mesh) throws IOException, InterruptedException {
		return Usage.of(mesh, () -> mesh.idle(this.brief ? Duration.ZERO : IDLE.minus(AFTERMATH)));
	}

	private void measure(Table table, String system, JavaProgram program) throws IOException, InterruptedException {
		try (MeshProcesses mesh = new MeshProcesses(program, 1, this.ports.next())) {
			for (int size : this.brief ? List.of(3) : List.of(10, 40)) {
				table.row(replace(mesh, system, size, this.brief ? "FL" : "FFFFLL").toArray());
			}
		}
	}

	/**
	 * Restart ever larger meshes, until one does not hold. The leader runs a cron job
	 * every second.
	 */
	void measureLarge() throws IOException, InterruptedException {
		Table table = new Table(Stream.concat(COSTS.stream(), FAULTS.stream()).toArray(String[]::new));
		restart(table, "with a leader", ours("job"), 60, 80, 100);
		restart(table, "baseline", ours("job").withBaseline(), 60);
		restart(table, "JGroups", jgroups(), 60);
	}

	private void restart(Table table, String system, JavaProgram program, int... sizes)
			throws IOException, InterruptedException {
		try (MeshProcesses mesh = new MeshProcesses(program, JVMS_OF_LARGE, this.ports.next())) {
			for (int size : this.brief ? new int[] { JVMS_OF_LARGE } : sizes) {
				table.row(Stream
					.concat(replace(mesh, system, size, this.brief ? "FL" : "FFL").stream(), faults(mesh).stream())
					.toArray());
			}
		}
		catch (IllegalStateException ex) {
			table.row(system, ex.getMessage().lines().findFirst().orElse(""));
		}
	}

	/**
	 * Grow a mesh, replace nodes in turn, and return the cells for {@link #COSTS}.
	 * @param turns an F for each follower, and an L for each leader
	 */
	private List<Object> replace(MeshProcesses mesh, String system, int size, String turns)
			throws IOException, InterruptedException {
		mesh.grow(Math.min(size, BUSY));
		while (mesh.size() < size) {
			mesh.idle(AFTERMATH);
			mesh.grow(mesh.size() + 1);
		}
		mesh.idle(AFTERMATH);
		Usage idle = idle(mesh);
		List<Usage> stops = new ArrayList<>();
		List<Usage> joins = new ArrayList<>();
		List<Usage> leaderStops = new ArrayList<>();
		for (char turn : turns.toCharArray()) {
			((turn == 'L') ? leaderStops : stops).add(Usage.of(mesh, () -> mesh.stop((turn == 'L') ? 0 : size / 2)));
			joins.add(Usage.of(mesh, () -> mesh.grow(size)));
		}
		ToDoubleFunction<Usage> segments = (usage) -> usage.beyond(idle, Usage::segments);
		return List.of(system, size, 100 * idle.cpu() / idle.seconds() / size, median(joins, Usage::connections),
				median(joins, segments), median(joins, Usage::cpu), median(stops, segments), median(stops, Usage::cpu),
				median(leaderStops, segments), median(leaderStops, (usage) -> usage.beyond(idle, Usage::datagrams)),
				median(leaderStops, Usage::cpu));
	}

	/**
	 * Return the cells for {@link #FAULTS}, since the mesh was started.
	 */
	private static List<Object> faults(MeshProcesses mesh) throws IOException, InterruptedException {
		List<Long> granted = mesh.events("granted");
		List<Long> revoked = mesh.events("revoked");
		long overlaps = IntStream.range(1, granted.size())
			.filter((term) -> term > revoked.size() || granted.get(term) < revoked.get(term - 1))
			.count();
		List<Long> runs = mesh.events("run");
		long distinct = runs.stream().distinct().count();
		return List.of(mesh.events("down").size(), granted.size(), overlaps, runs.size(), runs.size() - distinct,
				runs.isEmpty() ? 0 : runs.get(runs.size() - 1) - runs.get(0) + 1 - distinct);
	}

	private static JavaProgram ours(String mode) {
		return JavaProgram.of("integrations", "integrations.GossipMesh", mode);
	}

	private static JavaProgram jgroups() {
		return JavaProgram.of("jgroups", "jgroups.JGroupsMesh");
	}

	private static double median(List<Usage> rounds, ToDoubleFunction<Usage> value) {
		return Samples.median(Samples.sorted(rounds.stream().mapToDouble(value).toArray()));
	}

	private interface Action {

		void run() throws IOException, InterruptedException;

	}

	/**
	 * What the whole mesh has used during an action, and the time after it.
	 */
	private record Usage(double connections, double segments, double datagrams, double cpu, double seconds) {

		static Usage of(MeshProcesses mesh, Action action) throws IOException, InterruptedException {
			Usage before = total(mesh);
			action.run();
			mesh.idle(AFTERMATH);
			mesh.awaitComplete();
			Usage after = total(mesh);
			return new Usage(after.connections - before.connections, after.segments - before.segments,
					after.datagrams - before.datagrams, after.cpu - before.cpu, after.seconds - before.seconds);
		}

		private static Usage total(MeshProcesses mesh) throws IOException, InterruptedException {
			return new Usage(counter("Tcp:", "PassiveOpens"), counter("Tcp:", "OutSegs"),
					counter("Udp:", "OutDatagrams"), mesh.cpuSeconds(), System.nanoTime() / 1e9);
		}

		private static long counter(String protocol, String name) throws IOException {
			List<List<String>> rows = Files.readAllLines(Path.of("/proc/net/snmp"))
				.stream()
				.filter((line) -> line.startsWith(protocol))
				.map((line) -> List.of(line.split(" ")))
				.toList();
			return Long.parseLong(rows.get(1).get(rows.get(0).indexOf(name)));
		}

		/**
		 * Return a count without what an idle mesh has in the same time.
		 */
		double beyond(Usage idle, ToDoubleFunction<Usage> count) {
			return Math
				.rint(Math.max(0, count.applyAsDouble(this) - count.applyAsDouble(idle) / idle.seconds * this.seconds));
		}

	}

}
