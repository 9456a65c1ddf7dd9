package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures cluster events beside Redis and Hazelcast, cache hits, leader failover, how
 * long Hazelcast members take to form a cluster, and the cost of a large cluster.
 */
public final class IntegrationsComparison {

	private static final List<String> PARTS = List.of("events", "quick-events", "baseline", "calls", "caches",
			"evictions", "leader", "hazelcast", "size", "mesh", "idle", "rolling", "phoenix");

	private static final int NODES = 5;

	private final boolean brief;

	private final Ports ports = new Ports();

	private final List<NodeProcess> processes = new ArrayList<>();

	private IntegrationsComparison(boolean brief) {
		this.brief = brief;
	}

	/**
	 * Run the comparison.
	 * @param args the parts to run, by default all, and {@code --short} for a smoke test
	 * @throws Exception if a node fails
	 */
	public static void main(String[] args) throws Exception {
		List<String> parts = Stream.of(args).filter((argument) -> !argument.equals("--short")).toList();
		if (!PARTS.containsAll(parts)) {
			System.err.println(
					"Usage: integrations.sh [--short] [events] [quick-events] [baseline] [calls] [caches] [evictions] [leader] [hazelcast] [size] [mesh] [idle] [rolling] [phoenix]");
			System.exit(2);
		}
		if (!NetworkNamespace.here()) {
			System.exit(NetworkNamespace.run(IntegrationsComparison.class, args));
		}
		System.out.println(Machine.describe());
		IntegrationsComparison comparison = new IntegrationsComparison(parts.size() < args.length);
		for (String part : parts.isEmpty() ? PARTS : parts) {
			switch (part) {
				case "events" -> comparison.events();
				case "quick-events" -> comparison.quickEvents();
				case "baseline" -> comparison.eventsBesideTheBaseline();
				case "calls" -> comparison.calls();
				case "evictions" -> comparison.evictions();
				case "caches" -> comparison.caches();
				case "leader" -> new LeaderChange(comparison.brief).measure();
				case "size" -> new ClusterSize(comparison.brief).measure();
				case "mesh" -> new MeshCost(comparison.brief).measureSmall();
				case "idle" -> new MeshCost(comparison.brief).measureIdle();
				case "rolling" -> new MeshCost(comparison.brief).measureLarge();
				case "phoenix" -> comparison.phoenix();
				default -> comparison.hazelcast();
			}
		}
		System.exit(0);
	}

	private void events() throws IOException, InterruptedException {
		Table table = eventTable();
		events(table, List.of("ours", "baseline", "redis", "hazelcast"), 9, 200_000);
		events(table, List.of("ours-tls", "redis-tls"), 9, 200_000);
	}

	/**
	 * Ends within five minutes, so its warm rates come from JVMs that are still
	 * compiling.
	 */
	private void quickEvents() throws IOException, InterruptedException {
		events(eventTable(), List.of("ours", "redis", "hazelcast"), 3, 25_000);
	}

	private static Table eventTable() {
		return new Table("System", "First 10,000 events (ms)", "Events/s, warming up", "Largest heap (MB)",
				"Events/s, warm", "Median latency (us)", "After 10 s of silence (us)");
	}

	/**
	 * Each system warms up alone, because its compilers would slow the others down. Then
	 * they take turns, so that a change in the machine's speed affects all.
	 */
	private void events(Table table, List<String> systems, int fullRounds, int events)
			throws IOException, InterruptedException {
		int rounds = this.brief ? 1 : fullRounds;
		startRedis(systems.contains("redis-tls"));
		List<EventCluster> clusters = new ArrayList<>();
		for (String system : systems) {
			// Redis with TLS is several times slower
			int count = this.brief ? 2000 : (system.equals("redis-tls") ? events / 10 : events);
			clusters.add(new EventCluster(system, startNodes("EventNode", NODES, system), count, rounds));
		}
		for (int turn = 0; turn < rounds; turn++) {
			for (EventCluster cluster : clusters) {
				cluster.measureWarm();
			}
		}
		for (int turn = 0; turn < Math.min(rounds, 5); turn++) {
			TimeUnit.SECONDS.sleep(this.brief ? 0 : 10);
			for (EventCluster cluster : clusters) {
				cluster.measureOneEvent();
			}
		}
		clusters.forEach((cluster) -> cluster.addRow(table));
		stopAll();
	}

	/**
	 * All systems run at once and take turns. The first half of the turns warms up the
	 * JVMs.
	 */
	private void calls() throws IOException, InterruptedException {
		List<String> systems = List.of("socket", "hazelcast", "baseline", "ours");
		List<NodeProcess> callers = new ArrayList<>();
		for (String system : systems) {
			List<NodeProcess> nodes = startNodes("CallNode", 2, system);
			for (NodeProcess node : nodes) {
				node.require("ready");
			}
			callers.add(nodes.get(0));
		}
		Table table = new Table("System", "Lines in the record", "Median round trip (us)", "Ratio to a socket");
		for (int lines : List.of(1, 10_000)) {
			double[][] times = new double[systems.size()][this.brief ? 1 : 11];
			for (int turn = -times[0].length; turn < times[0].length; turn++) {
				for (int index = 0; index < times.length; index++) {
					times[index][Math.max(turn, 0)] = Double.parseDouble(callers.get(index).ask("call " + lines)) / 1e3;
				}
			}
			for (int index = 0; index < times.length; index++) {
				table.row(systems.get(index), lines, median(times[index]), median(times[index]) / median(times[0]));
			}
		}
		stopAll();
	}

	/**
	 * Each system has its own JVMs, because the JIT compiler's choices differ between
	 * them. They take turns, so that a change in the machine's speed affects all.
	 */
	private void caches() throws IOException, InterruptedException {
		Table table = new Table("System", "sync", "CPU (ns)", "Ratio", "Elapsed (ns)", "Bytes");
		List<String> systems = List.of("plain", "ours", "baseline", "redis");
		for (String sync : List.of("false", "true")) {
			Map<String, List<String[]>> samples = new HashMap<>();
			for (int fork = 0; fork < (this.brief ? 1 : 3); fork++) {
				startRedis(false);
				List<NodeProcess> nodes = systems.stream()
					.map((system) -> startNodes("CacheNode", 1, system, sync).get(0))
					.toList();
				for (NodeProcess node : nodes) {
					node.require("ready");
				}
				for (NodeProcess node : nodes) {
					node.ask("hits 4000");
				}
				for (int turn = 0; turn < 10 * systems.size(); turn++) {
					samples.computeIfAbsent(systems.get(turn % systems.size()), (system) -> new ArrayList<>())
						.add(nodes.get(turn % systems.size()).ask("hits 100").split(" "));
				}
				stopAll();
			}
			ToDoubleBiFunction<String, Integer> median = (system,
					column) -> median(samples.getOrDefault(system, List.of())
						.stream()
						.mapToDouble((sample) -> Double.parseDouble(sample[column]))
						.toArray());
			for (String system : systems) {
				double cpu = median.applyAsDouble(system, 0);
				table.row(system, sync, cpu, cpu / median.applyAsDouble("plain", 0), median.applyAsDouble(system, 1),
						median.applyAsDouble(system, 2));
			}
		}
	}

	/**
	 * Both clusters run at once and take turns, so that a change in the machine's speed
	 * affects both. The first 20 turns do not count, because five JVMs on two cores need
	 * two million events to finish compiling.
	 */
	private void eventsBesideTheBaseline() throws IOException, InterruptedException {
		List<String> systems = List.of("baseline", "ours");
		Table table = new Table("Fork", "Baseline (events/s)", "Ours (events/s)", "Ratio");
		for (int fork = 1; fork <= (this.brief ? 1 : 2); fork++) {
			List<NodeProcess> publishers = new ArrayList<>();
			for (String system : systems) {
				List<NodeProcess> nodes = startNodes("EventNode", NODES, system);
				for (NodeProcess node : nodes) {
					node.require("ready");
				}
				publishers.add(nodes.get(0));
			}
			double[][] rates = new double[systems.size()][this.brief ? 1 : 21];
			for (int turn = this.brief ? 0 : -20; turn < rates[0].length; turn++) {
				for (int index = 0; index < rates.length; index++) {
					String rate = publishers.get(index).ask("rate " + (this.brief ? 2000 : 100_000));
					rates[index][Math.max(turn, 0)] = Double.parseDouble(rate);
				}
			}
			table.row(fork, median(rates[0]), median(rates[1]), median(rates[1]) / median(rates[0]));
			stopAll();
		}
	}

	private void evictions() throws IOException, InterruptedException {
		Table table = new Table("Key", "Entries", "Eviction to flush (us)", "Event after an eviction (us)");
		List<NodeProcess> nodes = startNodes("EvictionNode", 2);
		for (NodeProcess node : nodes) {
			node.require("ready");
		}
		for (String key : List.of("string", "record")) {
			for (int entries : List.of(1000, 100_000)) {
				nodes.get(1).ask("fill " + key + " " + entries);
				String command = "measure " + key + " " + (this.brief ? 100 : 4000);
				// The first run warms up the JVMs
				nodes.get(0).ask(command);
				String[] result = nodes.get(0).ask(command).split(" ");
				table.row(key, entries, Double.parseDouble(result[0]) / 1e3, Double.parseDouble(result[1]) / 1e3);
			}
		}
		stopAll();
	}

	private void startRedis(boolean tls) throws IOException, InterruptedException {
		List<String> command = new ArrayList<>(List.of("redis-server", "--bind", "127.0.0.1", "--save", ""));
		if (tls) {
			Path file = Files.createTempFile("redis", ".pem");
			file.toFile().deleteOnExit();
			String pem = file.toString();
			new ProcessBuilder("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=redis",
					"-keyout", pem, "-out", pem)
				.start()
				.waitFor();
			command.addAll(List.of("--port", "0", "--tls-port", "6379", "--tls-cert-file", pem, "--tls-key-file", pem,
					"--tls-auth-clients", "no"));
		}
		start("redis", command).awaitPort(6379, Duration.ofSeconds(20));
	}

	private void hazelcast() throws InterruptedException {
		Table table = new Table("Discovery", "Process start to a cluster of five (s)");
		for (String discovery : this.brief ? List.of("ours") : List.of("ours", "multicast")) {
			double[] times = new double[this.brief ? 1 : 3];
			for (int round = 0; round < times.length; round++) {
				List<NodeProcess> nodes = startNodes("MemberNode", NODES, discovery);
				for (NodeProcess node : nodes) {
					times[round] = Math.max(times[round],
							(node.require("members " + NODES) - nodes.get(0).spawned()) / 1e9);
				}
				stopAll();
			}
			table.row(discovery, median(times));
		}
	}

	/**
	 * The JVM node's embedded EPMD serves the Elixir nodes too.
	 */
	private void phoenix() throws IOException, InterruptedException {
		Table table = new Table("From Elixir to", "Median latency (us)", "Messages/s");
		int port = this.ports.next();
		start("jvm",
				JavaProgram.of("integrations", "integrations.PhoenixNode").withJvmOptions("-Xmx128m").command(0, port))
			.require("ready");
		startElixir("elixir", port).require("ready");
		for (String receiver : List.of("elixir", "jvm")) {
			try (NodeProcess sender = startElixir("to-" + receiver, port, receiver + "@127.0.0.1",
					this.brief ? "2000" : "200000")) {
				sender.require("measured", Duration.ofMinutes(3));
				String[] result = sender.ask("result").split(" ");
				table.row(receiver, Double.parseDouble(result[0]), Double.parseDouble(result[1]));
			}
		}
		stopAll();
	}

	private NodeProcess startElixir(String name, int epmdPort, String... arguments) {
		List<String> command = new ArrayList<>(List.of("env", "ERL_EPMD_PORT=" + epmdPort, "elixir", "--name",
				name + "@127.0.0.1", "--cookie", "comparison", "--erl", "-start_epmd false", "-r",
				"macula-gossip-features/macula-gossip-beam/src/test/resources/io/macula/gossip/beam/pubsub.exs",
				"benchmarks/comparison/integrations/phoenix.exs"));
		command.addAll(List.of(arguments));
		return start(name, command);
	}

	private List<NodeProcess> startNodes(String mainClass, int count, String... options) {
		String[] own = Stream.of(options).map((option) -> option.replace("baseline", "ours")).toArray(String[]::new);
		JavaProgram current = JavaProgram.of("integrations", "integrations." + mainClass, own)
			.withJvmOptions("-Xmx128m");
		JavaProgram program = List.of(options).contains("baseline") ? current.withBaseline() : current;
		int port = this.ports.next();
		return IntStream.range(0, count)
			.mapToObj((index) -> start(mainClass + " " + index, program.command(index, port)))
			.toList();
	}

	private NodeProcess start(String name, List<String> command) {
		NodeProcess process = NodeProcess.start(name, command);
		this.processes.add(process);
		return process;
	}

	private void stopAll() {
		this.processes.forEach(NodeProcess::close);
		this.processes.clear();
	}

	private static double median(double[] values) {
		return Samples.median(Samples.sorted(values));
	}

}
