package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One system of the event benchmark, and its samples. The first node publishes, and the
 * others receive.
 */
final class EventCluster {

	private static final int FIRST_EVENTS = 10_000;

	private final String system;

	private final List<NodeProcess> nodes;

	private final int eventsInARound;

	private final double firstMillis;

	private final double heapMegabytes;

	private final List<Double> earlyRates = new ArrayList<>();

	private final List<Double> warmRates = new ArrayList<>();

	private final List<Double> latencies = new ArrayList<>();

	private final List<Double> singleLatencies = new ArrayList<>();

	/**
	 * Wait for the nodes, and measure them while they warm up.
	 * @param system the name of its row
	 * @param nodes processes that have just been started
	 * @param eventsInARound the number of events behind each rate
	 * @param rounds the rounds of the warm-up, after the first
	 */
	EventCluster(String system, List<NodeProcess> nodes, int eventsInARound, int rounds)
			throws IOException, InterruptedException {
		this.system = system;
		this.nodes = nodes;
		this.eventsInARound = eventsInARound;
		for (NodeProcess node : nodes) {
			node.require("ready");
		}
		this.firstMillis = FIRST_EVENTS * 1e3 / rate(FIRST_EVENTS);
		rate(eventsInARound);
		for (int round = 0; round < rounds; round++) {
			this.earlyRates.add(rate(eventsInARound));
		}
		long largest = 0;
		for (NodeProcess node : nodes) {
			largest = Math.max(largest, Long.parseLong(node.ask("heap")));
		}
		this.heapMegabytes = largest / 1024.0 / 1024.0;
	}

	void measureWarm() throws IOException, InterruptedException {
		this.warmRates.add(rate(this.eventsInARound));
		time("pace 1000", this.latencies);
	}

	void measureOneEvent() throws IOException, InterruptedException {
		time("one", this.singleLatencies);
	}

	void addRow(Table table) {
		table.row(this.system, this.firstMillis, Samples.median(this.earlyRates), this.heapMegabytes,
				Samples.median(this.warmRates), Samples.median(this.latencies), Samples.median(this.singleLatencies));
	}

	private double rate(int count) throws IOException, InterruptedException {
		return Double.parseDouble(this.nodes.get(0).ask("rate " + count));
	}

	private void time(String command, List<Double> micros) throws IOException, InterruptedException {
		this.nodes.get(0).ask(command);
		for (NodeProcess receiver : this.nodes.subList(1, this.nodes.size())) {
			Stream.of(receiver.ask("latencies").split(",")).forEach((nanos) -> micros.add(Long.parseLong(nanos) / 1e3));
		}
	}

}
