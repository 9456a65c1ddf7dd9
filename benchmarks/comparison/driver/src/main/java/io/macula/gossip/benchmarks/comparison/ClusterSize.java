package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Measures the resources that one application uses in a large cluster. The other nodes
 * are simulated.
 */
final class ClusterSize {

	private static final Duration RESTART_PAUSE = Duration.ofSeconds(2);

	private final Table table = new Table("Peers", "Mode", "Join (s)", "First minute (% of a core)",
			"Idle (% of a core)", "Idle (KB/s)", "Resident (MB)", "Heap (MB)", "Threads", "Event to all (ms)",
			"Per restart (CPU ms)", "Per restart (KB)");

	private final Ports ports = new Ports();

	private final boolean brief;

	ClusterSize(boolean brief) {
		this.brief = brief;
	}

	void measure() throws IOException, InterruptedException {
		for (int count : this.brief ? List.of(5) : List.of(30, 300)) {
			for (String mode : List.of("multicast", "unicast", "encrypted")) {
				int port = this.ports.next();
				try (NodeProcess hub = start("HubNode", port, mode);
						NodeProcess peers = start("LightPeers", port, String.valueOf(count), mode)) {
					hub.require("ready");
					peers.require("ready");
					measure(hub, peers, count, mode);
				}
			}
		}
	}

	private void measure(NodeProcess hub, NodeProcess peers, int count, String mode)
			throws IOException, InterruptedException {
		long heap = Long.parseLong(hub.ask("heap"));
		double resident = hub.residentMegabytes();
		long threads = hub.threads();
		long begun = Long.parseLong(peers.ask("start"));
		double join = (Long.parseLong(hub.ask("peers " + count)) - begun) / 1e9;
		// The JIT compiler is busy for about a minute
		Duration young = Duration.ofSeconds(this.brief ? 1 : 60);
		Usage before = Usage.of(hub);
		hub.lives(young);
		Usage firstMinute = Usage.of(hub).since(before, young.toSeconds());
		Duration idle = Duration.ofSeconds(this.brief ? 1 : 30);
		before = Usage.of(hub);
		hub.lives(idle);
		Usage perSecond = Usage.of(hub).since(before, idle.toSeconds());
		resident = hub.residentMegabytes() - resident;
		threads = hub.threads() - threads;
		heap = Long.parseLong(hub.ask("heap")) - heap;
		int restarts = this.brief ? 1 : 4;
		before = Usage.of(hub);
		for (int i = 0; i < restarts; i++) {
			peers.ask("restart");
			hub.lives(RESTART_PAUSE);
			hub.ask("peers " + count);
		}
		Usage perRestart = Usage.of(hub).since(before, restarts);
		double[] events = new double[21];
		for (int i = 0; i < events.length; i++) {
			events[i] = Long.parseLong(hub.ask("event " + count)) / 1e6;
		}
		this.table.row(count, mode, join, 100 * firstMinute.cpuSeconds(), 100 * perSecond.cpuSeconds(),
				perSecond.kilobytes(), resident, heap / 1024.0 / 1024.0, threads,
				Samples.median(Samples.sorted(events)),
				1000 * (perRestart.cpuSeconds() - RESTART_PAUSE.toSeconds() * perSecond.cpuSeconds()),
				perRestart.kilobytes() - RESTART_PAUSE.toSeconds() * perSecond.kilobytes());
	}

	private static NodeProcess start(String mainClass, int port, String... options) {
		return NodeProcess.start(mainClass,
				JavaProgram.of("integrations", "integrations." + mainClass, options)
					.withJvmOptions(mainClass.equals("HubNode") ? "-Xmx128m" : "-XX:TieredStopAtLevel=1")
					.command(0, port));
	}

	/**
	 * The application's CPU time, and the traffic in both directions.
	 */
	private record Usage(double cpuSeconds, double kilobytes) {

		static Usage of(NodeProcess hub) throws IOException {
			String loopback = Files.readAllLines(Path.of("/proc/net/dev"))
				.stream()
				.filter((line) -> line.strip().startsWith("lo:"))
				.findFirst()
				.orElseThrow();
			return new Usage(hub.cpuSeconds(), Long.parseLong(loopback.strip().split("[: ]+")[1]) / 1024.0);
		}

		Usage since(Usage before, double divisor) {
			return new Usage((this.cpuSeconds - before.cpuSeconds) / divisor,
					(this.kilobytes - before.kilobytes) / divisor);
		}

	}

}
