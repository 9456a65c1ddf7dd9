package io.macula.gossip.leader.election;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;

/**
 * A random sequence of deployments and leader changes, generated from a random seed. If
 * the seed is an odd number, the sequence also includes faults such as crashes.
 */
final class JobScenario {

	/**
	 * The time to wait after a fault, in milliseconds. This is long enough to detect a
	 * failed node. It is also long enough for a node to become eligible for leadership
	 * again after a pause.
	 */
	private static final int RECOVERY = 9_000;

	private final Random random;

	private final boolean faulty;

	private final int maxInstances;

	private final int minimum;

	private final SimulatedApplication application;

	private final SimulatedElection cluster;

	private final List<SimulatedJob> version = new ArrayList<>();

	private int jobs;

	JobScenario(int seed) {
		this.random = new Random(new SplittableRandom(seed).nextLong());
		this.faulty = seed % 2 != 0;
		this.maxInstances = SimulatedElection.size(this.random);
		this.minimum = (this.random.nextInt(6) != 0) ? 1 : this.maxInstances / 2 + 1;
		this.application = new SimulatedApplication(this.random, this.minimum);
		this.cluster = this.application.cluster;
		this.cluster.delaySteps = 1 + this.random.nextInt(8);
	}

	JobHistory run() {
		addJob(SimulatedJob.Kind.CRON);
		for (int i = this.random.nextInt(4); i > 0; i--) {
			addJob(any(List.of(SimulatedJob.Kind.values())));
		}
		for (int i = Math.max(this.minimum, this.maxInstances - this.random.nextInt(5)); i > 0; i--) {
			start();
			this.application.run(this.random.nextInt(2_000));
		}
		for (int i = 0; i < 12; i++) {
			if (this.random.nextBoolean()) {
				any(active()).keepBusy(this.random.nextInt(8_000));
			}
			change();
			this.application.run(this.random.nextInt(this.random.nextBoolean() ? 1_000 : 8_000));
		}
		long end = this.cluster.millis();
		this.application.runUntil(() -> active().stream()
			.anyMatch((instance) -> instance.node.isLeader() && hasRunItsJobs(instance, end)));
		this.application.history.check(end);
		if (!this.faulty) {
			assertThat(this.application.history.log()).noneMatch((line) -> line.contains("have both been leading"));
		}
		return this.application.history;
	}

	private static boolean hasRunItsJobs(SimulatedInstance leader, long since) {
		return leader.jobs.keySet()
			.stream()
			.allMatch((job) -> leader.runs.stream()
				.anyMatch((run) -> run.job.equals(job)
						&& (run.begin > since || job.kind() == SimulatedJob.Kind.START_UP)));
	}

	private void change() {
		SimulatedInstance instance = active().stream()
			.filter((each) -> each.node.isLeader() && this.random.nextInt(3) != 0)
			.findFirst()
			.orElseGet(() -> any(active()));
		switch (this.random.nextInt(this.faulty ? 11 : 9)) {
			case 0, 1 -> start();
			case 2, 3 -> stop(instance);
			case 4, 5 -> this.cluster.leaders().forEach(SimulatedElection.Node::yield);
			case 6 -> deploy();
			case 7 -> renameFollower();
			case 8 -> reset(instance);
			default -> fault(instance);
		}
	}

	private void start() {
		if (this.application.running.size() < this.maxInstances) {
			this.application.start(this.version, this.random.nextBoolean() ? 1 : 2 + this.random.nextInt(3));
		}
	}

	/**
	 * Stop an instance, but first wait until all instances are linked. The stopping
	 * instance needs those links to tell the remaining instances which jobs it has run.
	 */
	private void stop(SimulatedInstance instance) {
		if (active().size() > this.minimum) {
			this.application.runUntil(this.cluster::isFullyLinked);
			leaving(instance);
			instance.node.stop();
		}
	}

	/**
	 * Record the jobs whose last run time may be lost when the given instance leaves.
	 * That time survives only if another active instance with the same job has received
	 * it. This method assumes that an instance has received it 3 s after starting.
	 */
	private void leaving(SimulatedInstance instance) {
		long now = this.cluster.millis();
		for (SimulatedJob job : instance.jobs.keySet()) {
			if (active().stream()
				.noneMatch(
						(other) -> other != instance && other.jobs.containsKey(job) && now - other.startedAt > 3_000)) {
				this.application.history.forgotten(job, now);
			}
		}
	}

	private void deploy() {
		int change = this.version.isEmpty() ? 0 : this.random.nextInt(4);
		if (change == 0) {
			addJob(any(List.of(SimulatedJob.Kind.values())));
		}
		else {
			SimulatedJob removed = this.version.remove(this.random.nextInt(this.version.size()));
			if (change > 1) {
				this.version.add(removed.renamed());
			}
		}
		start();
	}

	private void addJob(SimulatedJob.Kind kind) {
		SimulatedJob job = SimulatedJob.draw("job" + this.jobs++ + "v", kind, this.random);
		// Make the period of a fixed-rate job at least twice its duration, so that it
		// cannot starve the other jobs
		this.version.add((kind != SimulatedJob.Kind.FIXED_RATE) ? job
				: new SimulatedJob(job.name(), kind, Math.max(job.period(), 2 * job.duration()), job.duration()));
	}

	private void renameFollower() {
		SimulatedElection.Node node = any(active()).node;
		// Renaming a node closes its links. A former leader may still need those links to
		// tell the other nodes that its last job has ended. Rename a follower only if it
		// has no such message left to send.
		if (!node.isLeader() && node.candidate.hasReportedLastRun() && !this.cluster.leaders().isEmpty()) {
			int granted = node.timesGranted;
			node.rename(2 + this.random.nextInt(8));
			this.application.run(4_000);
			assertThat(node.timesGranted).as("a follower does not become leader when its node name changes")
				.isEqualTo(granted);
		}
	}

	/**
	 * Close an instance's links and let them reconnect, but only if all nodes are linked
	 * and agree on the leader. Jobs must still run exactly once during this short
	 * interruption.
	 */
	private void reset(SimulatedInstance instance) {
		this.application.run(3_000);
		List<SimulatedElection.Node> leaders = this.cluster.leaders();
		if (this.minimum == 1 && this.cluster.isFullyLinked() && leaders.size() == 1
				&& this.cluster.working().equals(leaders)
				&& this.cluster.nodes().stream().allMatch((node) -> node.isLeader() || follows(node, leaders.get(0)))) {
			this.cluster.reset(instance.node);
			this.application.run(3_000);
		}
	}

	/**
	 * Return whether {@code node} has received the leader's own claim to leadership. Only
	 * then does {@code node} wait for the leader to reconnect when the link between them
	 * is reset.
	 */
	private static boolean follows(SimulatedElection.Node node, SimulatedElection.Node leader) {
		return node.candidate.hasReportedLastRun() && node.candidate.election()
			.otherLeaders()
			.linked()
			.stream()
			.anyMatch((peer) -> peer.name.equals(leader.name()));
	}

	private void fault(SimulatedInstance instance) {
		long from = this.cluster.millis();
		int kind = this.random.nextInt(4);
		switch (kind) {
			case 0 -> {
				leaving(instance);
				this.application.kill(instance);
				start();
			}
			case 1 -> {
				instance.node.pause(this.random.nextInt(200));
				this.application.runUntil(() -> !instance.node.isPaused());
			}
			case 2 -> instance.node.rename(2 + this.random.nextInt(8));
			default -> partition();
		}
		this.application.run(RECOVERY);
		assertThat(this.cluster.leaders()).hasSizeLessThan(2);
		if (kind != 0) {
			this.application.history.separated(from, this.cluster.millis());
		}
		// A job may have run just before the fault, and the message that tells the other
		// nodes may have been lost. The job can then run twice. To allow that, start the
		// recorded fault period 2 s early.
		this.application.history.fault(from - 2_000, this.cluster.millis());
	}

	/**
	 * Split the cluster into two partitions, and then reconnect them. A partition that
	 * has a quorum must elect one leader. A partition without a quorum must have no
	 * leader.
	 */
	private void partition() {
		this.cluster.nodes().forEach((node) -> node.side = this.random.nextInt(2));
		this.application.run(RECOVERY);
		this.application.runUntil(() -> active().stream()
			.allMatch((instance) -> this.cluster.leaders()
				.stream()
				.filter((leader) -> leader.side == instance.node.side)
				.count() == ((this.cluster.reach(instance.node) >= this.minimum) ? 1 : 0)));
		this.cluster.nodes().forEach((node) -> node.side = 0);
	}

	private List<SimulatedInstance> active() {
		return this.application.running.stream().filter((instance) -> instance.node.active).toList();
	}

	private <T> T any(List<T> values) {
		return values.get(this.random.nextInt(values.size()));
	}

}
