package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The JVMs that together hold one mesh. The oldest node leads.
 */
final class MeshProcesses implements AutoCloseable {

	private static final Duration TIMEOUT = Duration.ofMinutes(1);

	private final List<NodeProcess> processes;

	/** The JVM of each node, in the order of starting. */
	private final List<NodeProcess> nodes = new ArrayList<>();

	MeshProcesses(JavaProgram program, int jvms, int port) {
		NodeProcess.setDefaultTimeout(TIMEOUT);
		JavaProgram tuned = program.withJvmOptions("-XX:TieredStopAtLevel=1", "-Xms2g", "-Xmx2g");
		this.processes = IntStream.range(0, jvms)
			.mapToObj((index) -> NodeProcess.start("mesh " + index, tuned.command(index, port)))
			.toList();
	}

	/**
	 * Add nodes one at a time, each when the mesh is complete.
	 */
	void grow(int size) throws IOException, InterruptedException {
		while (this.nodes.size() < size) {
			NodeProcess emptiest = Collections.min(this.processes,
					Comparator.comparingInt((process) -> Collections.frequency(this.nodes, process)));
			emptiest.ask("add");
			this.nodes.add(emptiest);
			awaitComplete();
		}
	}

	int size() {
		return this.nodes.size();
	}

	void stop(int index) throws IOException, InterruptedException {
		NodeProcess process = this.nodes.remove(index);
		process.ask("stop " + Collections.frequency(this.nodes.subList(0, index), process));
	}

	void awaitComplete() throws IOException, InterruptedException {
		long deadline = System.nanoTime() + TIMEOUT.toNanos();
		for (NodeProcess process : this.processes) {
			while (!Boolean.parseBoolean(process.ask("complete " + this.nodes.size()))) {
				if (System.nanoTime() - deadline > 0) {
					throw new IllegalStateException(
							"The mesh of %d nodes is not complete".formatted(this.nodes.size()));
				}
				process.lives(Duration.ofMillis(50));
			}
		}
	}

	void idle(Duration time) throws InterruptedException {
		this.processes.get(0).lives(time);
	}

	double cpuSeconds() throws IOException, InterruptedException {
		double nanos = 0;
		for (NodeProcess process : this.processes) {
			nanos += Long.parseLong(process.ask("cpu"));
		}
		return nanos / 1e9;
	}

	/**
	 * Return the numbers of the events of one kind.
	 */
	List<Long> events(String kind) throws IOException, InterruptedException {
		List<Long> numbers = new ArrayList<>();
		for (NodeProcess process : this.processes) {
			Stream.of(process.ask("events").split(" "))
				.filter((event) -> event.startsWith(kind + ":"))
				.forEach((event) -> numbers.add(Long.valueOf(event.substring(kind.length() + 1))));
		}
		return numbers.stream().sorted().toList();
	}

	@Override
	public void close() {
		this.processes.forEach(NodeProcess::close);
	}

}
