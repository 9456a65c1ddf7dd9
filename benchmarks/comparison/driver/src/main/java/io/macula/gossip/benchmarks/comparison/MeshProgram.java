package io.macula.gossip.benchmarks.comparison;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import com.sun.management.OperatingSystemMXBean;

/**
 * The main loop of a JVM that holds a {@link Mesh}. It answers each command with the TCP
 * segments, CPU seconds and elapsed seconds of the whole mesh. The CPU time leaves out
 * this thread, which starts and stops the nodes.
 */
public final class MeshProgram {

	private static final Duration AFTERMATH = Duration.ofSeconds(3);

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private final Mesh mesh;

	private MeshProgram(Mesh mesh) {
		this.mesh = mesh;
	}

	/**
	 * Obey commands until standard input ends.
	 * @param mesh the mesh, without nodes
	 * @throws Exception if the system fails
	 */
	public static void run(Mesh mesh) throws Exception {
		MeshProgram program = new MeshProgram(mesh);
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		try {
			for (String line = input.readLine(); line != null; line = input.readLine()) {
				String[] words = line.split(" ");
				NodeProgram.say(words[0] + " " + program.obey(words[0], Integer.parseInt(words[1])));
			}
		}
		catch (Exception ex) {
			ex.printStackTrace();
		}
		// Without the shutdown hooks, which would stop each node
		Runtime.getRuntime().halt(0);
	}

	private String obey(String command, int argument) throws Exception {
		double[] before = usage();
		switch (command) {
			case "grow" -> {
				while (this.mesh.size() < argument) {
					this.mesh.add();
					awaitComplete();
				}
			}
			case "stop" -> this.mesh.stop(argument);
			case "replace" -> {
				this.mesh.stop(argument);
				this.mesh.add();
				awaitComplete();
				return "done";
			}
			case "idle" -> TimeUnit.NANOSECONDS.sleep(Duration.ofSeconds(argument).minus(AFTERMATH).toNanos());
			default -> {
				return this.mesh.faults();
			}
		}
		TimeUnit.NANOSECONDS.sleep(AFTERMATH.toNanos());
		awaitComplete();
		double[] after = usage();
		return (after[0] - before[0]) + " " + (after[1] - before[1]) + " " + (after[2] - before[2]);
	}

	private void awaitComplete() throws InterruptedException, TimeoutException {
		long deadline = System.nanoTime() + TIMEOUT.toNanos();
		while (!this.mesh.isComplete()) {
			if (System.nanoTime() - deadline > 0) {
				throw new TimeoutException("The mesh of %d nodes is not complete".formatted(this.mesh.size()));
			}
			TimeUnit.MILLISECONDS.sleep(50);
		}
	}

	private static double[] usage() throws IOException {
		long process = ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime();
		long own = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
		return new double[] { segments(), (process - own) / 1e9, System.nanoTime() / 1e9 };
	}

	/**
	 * Return {@code OutSegs} of this network namespace.
	 */
	private static long segments() throws IOException {
		List<List<String>> tcp = Files.readAllLines(Path.of("/proc/net/snmp"))
			.stream()
			.filter((line) -> line.startsWith("Tcp:"))
			.map((line) -> List.of(line.split(" ")))
			.toList();
		return Long.parseLong(tcp.get(1).get(tcp.get(0).indexOf("OutSegs")));
	}

}
