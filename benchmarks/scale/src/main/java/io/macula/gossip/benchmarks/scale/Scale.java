package io.macula.gossip.benchmarks.scale;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.macula.gossip.benchmarks.comparison.NodeProcess;
import io.macula.gossip.benchmarks.comparison.Table;

/**
 * The command: what is to be measured, in a network of its own.
 */
public final class Scale {

	private static final List<String> ALL = List.of("mesh", "cold", "growth", "heartbeat", "memory", "messages");

	private static final String USAGE = "[--short] [--nodes <n>,...] " + String.join("|", ALL) + "...";

	private static final int NODES_A_PROCESS = 10;

	private static final int FIRST_WITH_VIRTUAL_THREADS = 21;

	private Scale() {
	}

	/**
	 * Measure and print tables in Markdown. The exit status is 1 if something was not in
	 * time.
	 * @param args what, all of it by default
	 * @throws Exception if something cannot be measured
	 */
	public static void main(String[] args) throws Exception {
		boolean quick = false;
		int[] nodes = { 5, 10, 20 };
		List<String> wanted = new ArrayList<>();
		for (int i = 0; i < args.length; i++) {
			if (args[i].equals("--short")) {
				quick = true;
			}
			else if (args[i].equals("--nodes") && i + 1 < args.length
					&& args[i + 1].matches("[1-9]\\d*(,[1-9]\\d*)*")) {
				i++;
				nodes = Arrays.stream(args[i].split(",")).mapToInt(Integer::parseInt).toArray();
			}
			else if (ALL.contains(args[i])) {
				wanted.add(args[i]);
			}
			else {
				System.err.println(USAGE);
				System.exit(2);
			}
		}
		if (quick) {
			nodes = new int[] { 3 };
			NodeProcess.setDefaultTimeout(Duration.ofSeconds(20));
		}
		for (String what : wanted.isEmpty() ? ALL : wanted) {
			run(what, quick, nodes);
		}
		System.exit(Attempts.complete() ? 0 : 1);
	}

	private static void run(String what, boolean quick, int[] nodes) throws Exception {
		Duration time = Duration.ofSeconds(quick ? 1 : 20);
		switch (what) {
			case "mesh" -> mesh(nodes, time);
			case "cold" ->
				cold(nodes, quick ? List.of("secret", BareLinks.OPTION) : List.of("open", "secret", BareLinks.OPTION));
			case "growth" -> growth(nodes, time);
			case "heartbeat" -> Heartbeats.measure(quick);
			case "memory" -> Memory.measure(quick);
			case "messages" -> Messages.measure(quick);
			default -> throw new IllegalArgumentException(what);
		}
	}

	/**
	 * So many nodes in one process each time, and ten to a process where there are more;
	 * in one with virtual threads as well where there are such.
	 */
	private static void mesh(int[] sizes, Duration time) throws Exception {
		Table table = new Table("nodes", "processes", "threads of links", "full mesh after s", "of a core, a node, %",
				"resident MB a node", "threads a node", "one more, killed: missed by all, ms",
				"ten in place of ten killed: linked after s");
		for (int nodes : sizes) {
			meshRow(table, nodes, nodes, "open", time);
			if (Runtime.version().feature() >= FIRST_WITH_VIRTUAL_THREADS) {
				meshRow(table, nodes, nodes, ManyNodes.VIRTUAL, time);
			}
			if (nodes > NODES_A_PROCESS && nodes % NODES_A_PROCESS == 0) {
				meshRow(table, nodes, NODES_A_PROCESS, "open", time);
			}
		}
	}

	private static void meshRow(Table table, int nodes, int each, String option, Duration time) throws Exception {
		Attempts.row(table, nodes, () -> {
			try (Mesh mesh = new Mesh(option)) {
				double formed = mesh.start(mesh.launch(nodes, each));
				Mesh.Steady steady = mesh.steady(time);
				mesh.start(mesh.launch(1, 1));
				double missed = mesh.killLast(1);
				Object back = Attempts.cell(() -> {
					mesh.start(mesh.launch(NODES_A_PROCESS, NODES_A_PROCESS));
					mesh.killLast(NODES_A_PROCESS);
					return mesh.start(mesh.launch(NODES_A_PROCESS, NODES_A_PROCESS));
				});
				table.row(nodes, nodes / each, option.equals(ManyNodes.VIRTUAL) ? option : "platform", formed,
						steady.percent(), steady.megabytes(), steady.threads(), 1000 * missed, back);
			}
		});
	}

	private static void cold(int[] sizes, List<String> options) throws Exception {
		Table table = new Table("cold JVMs at once", "", "full mesh after s", "CPU s of each", "links", "TCP connects",
				"datagrams sent", "lost at full sockets", "false Downs");
		for (int nodes : sizes) {
			for (String option : options) {
				Attempts.row(table, nodes, () -> {
					try (Mesh mesh = new Mesh(option)) {
						List<NodeProcess> launched = mesh.launch(nodes, 1);
						double cpu = mesh.cpuSeconds();
						Traffic before = Traffic.untilNow();
						double formed = mesh.start(launched);
						int links = nodes * (nodes - 1) / 2;
						double used = mesh.cpuSeconds() - cpu;
						Traffic traffic = Traffic.untilNow().since(before);
						table.row(nodes, option, formed, used / nodes, links, traffic.connects(), traffic.sent(),
								traffic.lost(), option.equals(BareLinks.OPTION) ? "" : mesh.downs());
					}
				});
			}
		}
	}

	private static void growth(int[] sizes, Duration time) throws Exception {
		Table table = new Table("nodes, a JVM each", "links", "full mesh after s, cold", "CPU s of each until then",
				"of a core, a node, %", "resident MB a node", "threads a node", "SIGKILL missed by all, ms");
		for (int nodes : sizes) {
			Attempts.row(table, nodes, () -> {
				try (Mesh mesh = new Mesh("open")) {
					List<NodeProcess> launched = mesh.launch(nodes, 1);
					double cpu = mesh.cpuSeconds();
					double after = mesh.start(launched);
					double used = mesh.cpuSeconds() - cpu;
					Mesh.Steady steady = mesh.steady(time);
					table.row(nodes, nodes * (nodes - 1) / 2, after, used / nodes, steady.percent(), steady.megabytes(),
							steady.threads(), 1000 * mesh.killLast(1));
				}
			});
		}
	}

}
