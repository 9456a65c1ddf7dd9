package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.macula.gossip.NodeName;
import io.macula.gossip.leader.job.DeclaredJob;
import io.macula.gossip.leader.job.JobGate;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.impl.NoOpLog;

/**
 * Candidates on nodes whose links, messages and pauses are simulated in steps of 50 ms.
 * The two ends of a link notice a change at different times.
 */
final class SimulatedElection {

	static final Duration STEP = Duration.ofMillis(50);

	private static final int TIMER_STEPS = 10;

	private final List<Node> nodes = new ArrayList<>();

	private final Map<Long, List<Runnable>> inFlight = new HashMap<>();

	private final Set<Set<Node>> cuts = new HashSet<>();

	/** The nodes that have sent their leave message. */
	final Set<NodeName> left = new HashSet<>();

	private final Random random;

	private final int minimumNodes;

	private long now;

	private int names;

	/** The number of calls that the nodes have made. */
	int calls;

	/**
	 * How long revoked listeners take, on average.
	 */
	int releaseSteps = 4;

	/**
	 * How long a message takes at most.
	 */
	int delaySteps = 4;

	/**
	 * The interval of the nodes that join from now on.
	 */
	Duration interval = Duration.ofMillis(1500);

	/**
	 * After how much silence they close a link.
	 */
	Duration timeout = Duration.ofSeconds(5);

	SimulatedElection(Random random, int minimumNodes) {
		this.random = random;
		this.minimumNodes = minimumNodes;
	}

	/**
	 * Return a cluster size from 3 to 12. The small ones are more frequent, and far
	 * cheaper.
	 */
	static int size(Random random) {
		return 3 + random.nextInt((random.nextInt(4) == 0) ? 10 : 3);
	}

	private ElectionSettings settings() {
		return new ElectionSettings(true, this.minimumNodes, this.interval.multipliedBy(2),
				this.timeout.minus(this.interval.multipliedBy(4).dividedBy(3)), STEP.multipliedBy(TIMER_STEPS));
	}

	List<Node> nodes() {
		return this.nodes;
	}

	List<Node> leaders() {
		return this.nodes.stream().filter((node) -> node.pausedSteps == 0 && node.election.isLeader(this.now)).toList();
	}

	/**
	 * Return the leaders that would start a job now. One that has just resumed waits.
	 */
	List<Node> acting() {
		return leaders().stream().filter((node) -> !node.candidate.isLeadInDoubt(this.now)).toList();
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
		Node node = new Node(side, environment);
		this.nodes.add(node);
		step(node);
		return node;
	}

	/**
	 * Return the wall clock of all nodes.
	 */
	long millis() {
		return 1_800_000_000_000L + this.now / 1_000_000;
	}

	boolean isFullyLinked() {
		return this.nodes.stream()
			.allMatch((node) -> node.links.size() == this.nodes.size() - 1
					&& this.nodes.containsAll(node.links.keySet()));
	}

	private void after(int maxSteps, Runnable action) {
		this.inFlight
			.computeIfAbsent(this.now + (1 + this.random.nextInt(maxSteps)) * STEP.toNanos(),
					(time) -> new ArrayList<>())
			.add(action);
	}

	private NodeName nextName() {
		return NodeName.of("%03d-%d@host".formatted(this.random.nextInt(1000), this.names++));
	}

	void run(Duration time, Runnable afterEachStep) {
		for (long step = time.dividedBy(STEP); step > 0; step--) {
			this.now += STEP.toNanos();
			List<Runnable> due = Objects.requireNonNullElseGet(this.inFlight.remove(this.now), ArrayList::new);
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
		if (node.renamingSteps > 0 && --node.renamingSteps == 0) {
			node.name = nextName();
			node.changed = true;
		}
		followLinks(node);
		if (node.changed || (this.now / STEP.toNanos() % TIMER_STEPS == 0
				&& (!node.candidate.keepAwake(this.now) || node.candidate.isStepDue(this.now)))) {
			decide(node);
		}
		else if (this.now / STEP.toNanos() % 2 == 0) {
			act(node);
		}
	}

	private void decide(Node node) {
		Map<NodeName, Long> instances = new HashMap<>();
		node.links.values().forEach((link) -> instances.put(link.getKey(), link.getValue()));
		if (node.renamingSteps == 0) {
			instances.put(node.name, 0L);
		}
		node.candidate.step(new Candidate.View(node.name, node.environment, instances, node.ready, () -> false, false,
				(other) -> false, this.left::contains), node.active, this.now);
		node.election = node.candidate.election();
		node.changed = false;
		act(node);
	}

	private void act(Node node) {
		Election election = node.election;
		List<Election.Call> calls = election.takeCalls(this.now);
		this.calls += calls.size();
		calls.forEach((call) -> after(this.delaySteps, () -> deliver(node, election, call)));
		if (node.isLeader()) {
			node.whileLeading.run();
		}
	}

	private void followLinks(Node node) {
		for (Node other : this.nodes) {
			if (other != node && !node.links.containsKey(other) && reaches(node, other)
					&& this.random.nextInt(4) == 0) {
				node.links.put(other, Map.entry(other.name, this.now));
				node.changed = true;
			}
		}
		for (Node other : List.copyOf(node.links.keySet())) {
			int silence = reaches(node, other) ? 0 : node.silence.getOrDefault(other, 0) + 1;
			node.silence.put(other, silence);
			boolean closed = !this.nodes.contains(other) || !other.name.equals(node.links.get(other).getKey());
			if (silence > node.silentSteps || (closed && this.random.nextBoolean())) {
				node.unlink(other);
				other.unlink(node);
				node.changed = true;
				other.changed = true;
			}
		}
	}

	private boolean reaches(Node from, Node to) {
		return this.nodes.contains(to) && from.side == to.side
				&& (this.cuts.isEmpty() || !this.cuts.contains(Set.of(from, to)))
				&& from.renamingSteps + to.renamingSteps == 0 && to.pausedSteps == 0
				&& (from.environment.isEmpty() || to.environment.isEmpty() || from.environment.equals(to.environment));
	}

	private void deliver(Node from, Election election, Election.Call call) {
		Node to = from.links.keySet()
			.stream()
			.filter((node) -> node.name().equals(call.node()))
			.findFirst()
			.orElse(null);
		Claim own = (to != null && reaches(from, to))
				? to.election.received(election.self(), Claim.read(call.claim().toTerm())) : null;
		boolean counts = own != null;
		Claim response = counts ? Claim.read(own.toTerm()) : null;
		if (counts) {
			to.changed = true;
		}
		after(this.delaySteps, () -> {
			from.changed = true;
			if (counts) {
				election.confirmed(call, response);
			}
			else {
				election.failed(call, false);
			}
		});
	}

	/**
	 * Takes the place of {@link GossipLeadership} around one candidate.
	 */
	final class Node implements JobGate, Candidate.Listeners {

		final List<String> log = new ArrayList<>();

		final Log logger = new RecordingLog(this.log);

		final Candidate candidate = new Candidate(settings(), this, this.logger, SimulatedElection.this::millis);

		final JobState jobs = this.candidate.jobs();

		final String environment;

		private final long silentSteps = SimulatedElection.this.timeout.dividedBy(STEP);

		private final Map<Node, Map.Entry<NodeName, Long>> links = new LinkedHashMap<>();

		private final Map<Node, Integer> silence = new HashMap<>();

		private NodeName name = nextName();

		private Election election;

		private boolean changed = true;

		private int pausedSteps;

		private int renamingSteps;

		int side;

		int timesGranted;

		boolean ready = true;

		boolean active = true;

		Runnable whileLeading = () -> {
		};

		Consumer<NodeName> downListener = (node) -> {
		};

		Node(int side, String environment) {
			this.environment = environment;
			this.side = side;
		}

		NodeName name() {
			return this.name;
		}

		boolean isLeader() {
			return this.election.isLeader(SimulatedElection.this.now);
		}

		boolean mayLeave() {
			return !this.active && this.candidate.mayLeave(SimulatedElection.this.now);
		}

		boolean isLinked(NodeName name) {
			return this.links.values().stream().anyMatch((link) -> link.getKey().equals(name));
		}

		/**
		 * The listener is called before the election sees the change.
		 */
		private void unlink(Node other) {
			Map.Entry<NodeName, Long> link = this.links.remove(other);
			if (link != null && SimulatedElection.this.nodes.contains(this)) {
				this.downListener.accept(link.getKey());
			}
		}

		@Override
		public CompletableFuture<Boolean> awaitOtherLeader() {
			this.changed = true;
			return this.active ? this.candidate.awaitOtherLeader(SimulatedElection.this.now) : null;
		}

		boolean isPaused() {
			return this.pausedSteps > 0;
		}

		@Override
		public boolean mayBegin(String job) {
			return isLeader() && !this.candidate.runsElsewhere(job);
		}

		@Override
		public boolean begin(String job, boolean cron) {
			this.changed |= isLeader();
			return this.candidate.begin(job, isLeader(), cron, SimulatedElection.this.now);
		}

		@Override
		public void end(String job) {
			this.changed |= !isLeader();
			this.candidate.end(job);
		}

		@Override
		public void declare(DeclaredJob job) {
			this.candidate.declare(job);
		}

		@Override
		public boolean wasStartedElsewhere(String job) {
			return this.jobs.wasStartedElsewhere(job);
		}

		@Override
		public CompletableFuture<?> publish(boolean granted) {
			this.timesGranted += granted ? 1 : 0;
			CompletableFuture<?> returned = new CompletableFuture<>();
			after(2 * SimulatedElection.this.releaseSteps, () -> this.changed |= returned.complete(null));
			return returned;
		}

		@Override
		public String leaveBehind() {
			return "a listener";
		}

		void pause(int steps) {
			this.pausedSteps = steps;
		}

		/**
		 * Close the links, and join again under another name, as after a change of
		 * address.
		 */
		void rename(int steps) {
			this.links.clear();
			this.renamingSteps = steps;
			this.changed = true;
		}

		void toggleReadiness() {
			this.ready = !this.ready;
			this.changed = true;
		}

		void yield() {
			this.election.dropTicket();
			decide(this);
		}

		void stop() {
			this.active = false;
			decide(this);
			this.candidate.missedRunTracker().stopping();
		}

		@Override
		public String toString() {
			return name() + " " + this.election.claim();
		}

	}

	private static final class RecordingLog extends NoOpLog {

		private final List<String> lines;

		RecordingLog(List<String> lines) {
			this.lines = lines;
		}

		@Override
		public void info(Object message) {
			this.lines.add("INFO " + message);
		}

		@Override
		public void warn(Object message) {
			this.lines.add("WARN " + message);
		}

	}

}
