package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the simulated instances of one application on a virtual clock.
 */
final class SimulatedApplication {

	final SimulatedElection cluster;

	final List<SimulatedInstance> running = new ArrayList<>();

	final JobHistory history = new JobHistory();

	SimulatedApplication(Random random, int minimumNodes) {
		this.cluster = new SimulatedElection(random, minimumNodes);
	}

	SimulatedInstance start(List<SimulatedJob> version, int threads) {
		SimulatedInstance instance = new SimulatedInstance(this.cluster, version, threads);
		this.running.add(instance);
		this.history.started(instance);
		return instance;
	}

	void kill(SimulatedInstance instance) {
		this.running.remove(instance);
		this.cluster.nodes().remove(instance.node);
		instance.exited();
	}

	void run(long millis) {
		this.cluster.run(Duration.ofMillis(millis), () -> {
			for (SimulatedInstance instance : List.copyOf(this.running)) {
				instance.step();
				if (instance.node.isLeader()) {
					this.history.leads(instance, this.cluster.millis());
				}
				if (instance.node.mayLeave()) {
					this.cluster.left.add(instance.node.name());
					kill(instance);
				}
			}
		});
	}

	/**
	 * Run until a condition holds. Fail after ten simulated minutes.
	 */
	void runUntil(BooleanSupplier condition) {
		for (int i = 0; i < 1200 && !condition.getAsBoolean(); i++) {
			run(500);
		}
		assertThat(condition.getAsBoolean()).as("the awaited cluster state is reached within ten simulated minutes")
			.isTrue();
	}

}
