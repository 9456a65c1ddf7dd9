package io.macula.gossip.leader;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

import io.macula.gossip.NodeName;

/**
 * Elections on nodes whose links, messages and pauses are simulated in steps of 50 ms.
 * The two ends of a link notice a change at different times.
 */
final class SimulatedElection {

	static final Duration STEP = Duration.ofMillis(50);

	private static final int SILENT_STEPS = 100;

	private final List<Node> nodes = new ArrayList<>();

	private final List<Runnable> inFlight = new LinkedList<>();

	private final Set<Set<Node>> cuts = new HashSet<>();

	private final Random random;

	private final ElectionSettings settings;

	private long now;

	private int names;

	/**
	 * How long jobs take to finish, on average.
	 */
	int releaseSteps = 4;

	SimulatedElection(Random random, int minimumNodes) {
		this.random = random;
		this.settings = new ElectionSettings(true, minimumNodes, Duration.ofSeconds(3), Duration.ofSeconds(3));
	}

	List<Node> nodes() {
		return this.nodes;
	}

	List<Node> leaders() {
		return this.nodes.stream().filter((node) -> node.pausedSteps == 0 && node.election.isLeader(this.now)).toList();
	}

	/**
	 * Return the nodes that lead, or are still finishing their jobs.
	 */
	List<Node> working() {
		return this.nodes.stream().filter((node) -> node.election.claim().leading()).toList();
	}

	void cut(Node first, Node second) {
		this.cuts.add(Set.of(first, second));
	}

	void heal() {
		this.cuts.clear();
	}

	/**
	 * Return how many nodes one reaches, including itself.
	 */
	long reach(Node node) {
		return 1 + this.nodes.stream().filter((other) -> other != node && reaches(node, other)).count();
	}

	NodeName leaderAt(Node node) {
		return node.election.leader(this.now);
	}

	Node join(int side) {
		return join(side, "");
	}

	Node join(int side, String environment) {
		NodeName name = NodeName.of("%03d-%d@host".formatted(this.random.nextInt(1000), this.names++));
		JobState jobs = new JobState("");
		Node node = new Node(new Election(name, environment, this.settings, jobs, this.now), jobs, side, environment);
		this.nodes.add(node);
		return node;
	}

	void run(Duration time, Runnable afterEachStep) {
		for (long step = time.dividedBy(STEP); step > 0; step--) {
			this.now += STEP.toNanos();
			List<Runnable> due = new ArrayList<>();
			this.inFlight.removeIf((message) -> this.random.nextBoolean() && due.add(message));
			Collections.shuffle(due, this.random);
			due.forEach(Runnable::run);
			this.nodes.forEach(this::step);
			afterEachStep.run();
		}
	}

	private void step(Node node) {
		if (node.pausedSteps > 0) {
			node.pausedSteps--;
			return;
		}
		followLinks(node);
		Map<NodeName, Long> links = new HashMap<>();
		node.links.forEach((other, link) -> links.put(other.name(), link));
		node.election.step(links, node.ready, false, false, this.now);
		if (node.election.claim().leading() && !node.election.isLeader(this.now)
				&& this.random.nextInt(this.releaseSteps) == 0) {
			node.election.released();
		}
		node.election.takeCalls().forEach((call) -> this.inFlight.add(() -> deliver(node, call)));
	}

	private void followLinks(Node node) {
		for (Node other : this.nodes) {
			if (other != node && reaches(node, other) && this.random.nextInt(4) == 0) {
				node.links.putIfAbsent(other, this.now);
			}
		}
		for (Node other : List.copyOf(node.links.keySet())) {
			int silence = reaches(node, other) ? 0 : node.silence.getOrDefault(other, 0) + 1;
			node.silence.put(other, silence);
			if (silence > SILENT_STEPS || (!this.nodes.contains(other) && this.random.nextBoolean())) {
				node.links.remove(other);
				other.links.remove(node);
			}
		}
	}

	private boolean reaches(Node from, Node to) {
		return this.nodes.contains(to) && from.side == to.side && !this.cuts.contains(Set.of(from, to))
				&& to.pausedSteps == 0
				&& (from.environment.isEmpty() || to.environment.isEmpty() || from.environment.equals(to.environment));
	}

	private void deliver(Node from, Election.Call call) {
		Node to = from.links.keySet()
			.stream()
			.filter((node) -> node.name().equals(call.node()))
			.findFirst()
			.orElse(null);
		boolean counts = to != null && reaches(from, to)
				&& to.election.received(from.name(), Claim.read(call.claim().toTerm()));
		Claim response = counts ? Claim.read(to.election.claimFor(from.name()).toTerm()) : null;
		this.inFlight.add(() -> {
			if (counts) {
				from.election.confirmed(call, response);
			}
			else {
				from.election.failed(call, false);
			}
		});
	}

	static final class Node {

		final JobState jobs;

		final String environment;

		private final Election election;

		private final Map<Node, Long> links = new LinkedHashMap<>();

		private final Map<Node, Integer> silence = new HashMap<>();

		int side;

		private int pausedSteps;

		boolean ready = true;

		Node(Election election, JobState jobs, int side, String environment) {
			this.election = election;
			this.jobs = jobs;
			this.environment = environment;
			this.side = side;
		}

		NodeName name() {
			return this.election.self();
		}

		/**
		 * Begin a job on this leader, unless another node reports that it runs it.
		 */
		boolean begin(String job) {
			if (this.election.runnerOf(job) != null) {
				return false;
			}
			this.jobs.begin(job);
			this.election.jobStarted(job);
			return true;
		}

		void end(String job) {
			this.jobs.end(job);
			this.election.jobEnded();
		}

		void pause(int steps) {
			this.pausedSteps = steps;
		}

		void toggleReadiness() {
			this.ready = !this.ready;
		}

		void yield() {
			this.election.dropTicket();
		}

		@Override
		public String toString() {
			return name() + " " + this.election.claim();
		}

	}

}
