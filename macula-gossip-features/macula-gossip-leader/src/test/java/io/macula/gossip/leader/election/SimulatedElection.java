package io.macula.gossip.leader.election;

import java.time.Duration;
import java.time.Instant;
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
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.etf.Term;
import io.macula.gossip.feature.Audience;
import io.macula.gossip.leader.gate.JobGate;
import io.macula.gossip.leader.report.JobState;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.impl.NoOpLog;

/**
 * Simulates a cluster in which each node runs an {@link ElectionLoop}. Simulated time
 * advances in steps of 50 ms. When a link opens or closes, its two nodes may notice the
 * change at different times.
 */
final class SimulatedElection {

	static final Duration STEP = Duration.ofMillis(50);

	private static final int REDIAL_STEPS = 10;

	private static final int DRAIN_STEPS = 20;

	private final List<Node> nodes = new ArrayList<>();

	private final Map<Long, List<Runnable>> inFlight = new HashMap<>();

	private final Set<Set<Node>> cuts = new HashSet<>();

	/** The nodes that have sent their leave message. */
	final Set<NodeName> left = new HashSet<>();

	private final Random random;

	private final int minimumNodes;

	private long now;

	private int names;

	/**
	 * The total number of election requests that the nodes have sent to each other.
	 */
	int calls;

	/** The most due times that a call has carried. */
	int largestReport;

	/** Whether the nodes are configured with unicast peers. */
	boolean hasPeers;

	/**
	 * Whether the host of a crashed node refuses connection attempts. If false, the
	 * attempts get no response.
	 */
	boolean refuses = true;

	/**
	 * The average time that listeners need to handle a leadership event, in simulation
	 * steps.
	 */
	int releaseSteps = 4;

	/**
	 * The maximum network delay of a message, in simulation steps.
	 */
	int delaySteps = 4;

	/**
	 * The announcement interval. A change affects only nodes that join later.
	 */
	Duration interval = Duration.ofMillis(1500);

	/**
	 * The time for which a node that may be cut off does not lead. A change affects only
	 * nodes that join later.
	 */
	Duration minorityWait = Duration.ofMinutes(5);

	/**
	 * The time after which a silent link is closed. A change affects only nodes that join
	 * later.
	 */
	Duration timeout = Duration.ofSeconds(5);

	SimulatedElection(Random random, int minimumNodes) {
		this.random = random;
		this.minimumNodes = minimumNodes;
	}

	/**
	 * Return a cluster size from 3 to 12. Small sizes are more likely, because they are
	 * much faster to simulate.
	 */
	static int size(Random random) {
		return 3 + random.nextInt((random.nextInt(4) == 0) ? 10 : 3);
	}

	private ElectionSettings settings() {
		return new ElectionSettings(true, this.minimumNodes, this.minorityWait, this.interval.multipliedBy(2),
				this.timeout.minus(this.interval.multipliedBy(4).dividedBy(3)), Duration.ofMillis(500));
	}

	List<Node> nodes() {
		return this.nodes;
	}

	List<Node> leaders() {
		return this.nodes.stream().filter((node) -> node.pausedSteps == 0 && node.isLeader()).toList();
	}

	/**
	 * Return the leaders that may start a job now. A leader that was paused is excluded
	 * until it has confirmed that it is still the leader.
	 */
	List<Node> acting() {
		return leaders().stream().filter((node) -> !node.loop.isLeadInDoubt()).toList();
	}

	/**
	 * Return the nodes that are leaders, and the former leaders that are still finishing
	 * their jobs.
	 */
	List<Node> working() {
		return this.nodes.stream().filter((node) -> node.candidate.election().claim().leading()).toList();
	}

	void cut(Node first, Node second) {
		this.cuts.add(Set.of(first, second));
	}

	/**
	 * Reset the link between two healthy nodes. Each node notices the reset and
	 * reconnects after its own random delay.
	 */
	void reset(Node first, Node second) {
		for (List<Node> ends : List.of(List.of(first, second), List.of(second, first))) {
			Node node = ends.get(0);
			Node other = ends.get(1);
			after(2, () -> {
				node.unlink(other, false);
				after(REDIAL_STEPS, () -> {
					if (!node.links.containsKey(other) && reaches(node, other) && !node.isPaused()) {
						node.link(other);
					}
				});
			});
		}
	}

	/**
	 * Reset all links of a node.
	 */
	void reset(Node node) {
		List.copyOf(node.links.keySet()).forEach((other) -> reset(node, other));
	}

	void heal() {
		this.cuts.clear();
	}

	/**
	 * Return how many nodes the given node can reach, including itself.
	 */
	long reach(Node node) {
		return 1 + this.nodes.stream().filter((other) -> other != node && reaches(node, other)).count();
	}

	NodeName leaderAt(Node node) {
		return node.loop.leader();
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
	 * Return the simulated wall-clock time, which all nodes share.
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
			node.sleptNanos += node.asleep ? STEP.toNanos() : 0;
			return;
		}
		if (node.renamingSteps > 0 && --node.renamingSteps == 0) {
			node.name = nextName();
			node.linksChanged();
		}
		updateLinks(node);
		if (node.stepRequested) {
			node.stepRequested = false;
			node.loop.decide();
			act(node);
		}
		if (this.now >= node.nextTick) {
			node.loop.tick();
			act(node);
			node.nextTick = this.now + node.loop.tickDelay();
		}
	}

	private void act(Node node) {
		node.sendClaims();
		node.afterStep.run();
	}

	private void updateLinks(Node node) {
		for (Node other : this.nodes) {
			if (other != node && !node.links.containsKey(other) && reaches(node, other)
					&& this.random.nextInt(4) == 0) {
				node.link(other);
			}
		}
		for (Node other : List.copyOf(node.links.keySet())) {
			int silence = reaches(node, other) ? 0 : node.silence.getOrDefault(other, 0) + 1;
			node.silence.put(other, silence);
			boolean closed = !this.nodes.contains(other) || !other.name.equals(node.links.get(other).name());
			if (silence > node.silentSteps || (closed && this.random.nextBoolean())) {
				node.unlink(other, !closed);
				// Close the other end of the link too. A paused node runs no timers, so
				// it sees a closed connection instead of a timeout.
				other.unlink(node, !closed && !other.isPaused());
			}
		}
	}

	private boolean reaches(Node from, Node to) {
		return this.nodes.contains(to) && from.side == to.side
				&& (this.cuts.isEmpty() || !this.cuts.contains(Set.of(from, to)))
				&& from.renamingSteps + to.renamingSteps == 0 && to.pausedSteps == 0
				&& (from.environment.isEmpty() || to.environment.isEmpty() || from.environment.equals(to.environment));
	}

	private void deliver(Node from, ElectionLoop.Call call) {
		Node to = from.links.keySet()
			.stream()
			.filter((node) -> node.name().equals(call.node()))
			.findFirst()
			.orElse(null);
		Term response = (to != null && reaches(from, to)) ? to.loop.respond(call.election().self(), call.request())
				: null;
		this.largestReport = Math.max(this.largestReport, call.content().claim().jobs().dueTimes().size());
		if (response != null) {
			to.stepRequested |= to.loop.needsDecision();
		}
		after(this.delaySteps, () -> from.stepRequested |= from.loop.completed(call, response, false));
	}

	private GossipNode member(NodeName name) {
		return GossipNode.builder(name).application("orders").connectedAt(Instant.ofEpochMilli(millis())).build();
	}

	/**
	 * A simulated node, which stands in for both {@code ElectionRunner} and the cluster
	 * service.
	 */
	final class Node implements ClusterState, ElectionJobGate.Runner, Candidate.Listeners {

		final List<String> log = new ArrayList<>();

		boolean healthy = true;

		/**
		 * How far this node's monotonic clock is behind, because its machine has slept.
		 */
		private long sleptNanos;

		/** How far its wall clock has been set forward. */
		long correctionMillis;

		final Log logger = new RecordingLog(this.log);

		final Candidate candidate = new Candidate(settings(), this, this.logger,
				() -> millis() + this.correctionMillis);

		final ElectionLoop loop = new ElectionLoop(settings(), this, Audience.of("orders"), this.candidate,
				new LeaderObserver((node) -> new CompletableFuture<>()),
				() -> SimulatedElection.this.now - this.sleptNanos);

		final JobGate gate = new ElectionJobGate(this, this.loop, this.loop::isLeader);

		final JobState jobs = this.candidate.jobs();

		final String environment;

		private final long silentSteps = SimulatedElection.this.timeout.dividedBy(STEP);

		private final Map<Node, GossipNode> links = new LinkedHashMap<>();

		private final Map<Node, Integer> silence = new HashMap<>();

		private final Set<NodeName> unresponsive = new HashSet<>();

		private final Set<NodeName> knownPorts = new HashSet<>();

		private NodeName name = nextName();

		private GossipNode own = member(this.name);

		private List<GossipNode> trusted = List.of(this.own);

		private boolean stepRequested = true;

		private long nextTick;

		private int pausedSteps;

		private boolean asleep;

		private int renamingSteps;

		int side;

		int timesGranted;

		boolean ready = true;

		boolean active = true;

		Runnable afterStep = () -> {
		};

		Consumer<NodeName> downListener = (node) -> {
		};

		Node(int side, String environment) {
			this.environment = environment;
			this.side = side;
			this.loop.start();
		}

		NodeName name() {
			return this.name;
		}

		boolean isLeader() {
			return this.loop.isLeader();
		}

		boolean mayLeave() {
			return !this.active && this.candidate.mayLeave(SimulatedElection.this.now);
		}

		boolean isLinked(NodeName name) {
			return this.links.values().stream().anyMatch((link) -> link.name().equals(name));
		}

		boolean isPaused() {
			return this.pausedSteps > 0;
		}

		private void link(Node other) {
			this.links.put(other, member(other.name));
			this.unresponsive.remove(other.name);
			linksChanged();
		}

		/**
		 * Remove the link to the given node. The node-down listener is called
		 * immediately, but the election only notices the lost link in its next step.
		 */
		private void unlink(Node other, boolean silent) {
			GossipNode link = this.links.remove(other);
			if (link != null && SimulatedElection.this.nodes.contains(this)) {
				if (silent) {
					this.unresponsive.add(link.name());
				}
				linksChanged();
				this.downListener.accept(link.name());
			}
		}

		private void linksChanged() {
			if (!this.own.name().equals(this.name)) {
				this.own = member(this.name);
			}
			List<GossipNode> nodes = new ArrayList<>(this.links.values());
			if (this.renamingSteps == 0) {
				nodes.add(this.own);
			}
			this.trusted = List.copyOf(nodes);
			this.stepRequested = true;
		}

		@Override
		public Inputs read() {
			return new Inputs(this.name, this.trusted, this.ready);
		}

		@Override
		public boolean isConnected(NodeName node) {
			return isLinked(node);
		}

		@Override
		public String environment() {
			return this.environment;
		}

		@Override
		public boolean isOff() {
			return false;
		}

		@Override
		public boolean canLink() {
			return true;
		}

		@Override
		public boolean isConnecting() {
			if (this.candidate.hasTicket()) {
				throw new AssertionError("A candidate that has a ticket must not scan the members");
			}
			return false;
		}

		@Override
		public boolean isJoining() {
			return false;
		}

		@Override
		public boolean hasLeft(NodeName node) {
			return SimulatedElection.this.left.contains(node);
		}

		@Override
		public boolean isGone(NodeName node) {
			return hasLeft(node) || this.unresponsive.contains(node);
		}

		@Override
		public void prepareRefusalCheck(NodeName node) {
			this.knownPorts.add(node);
		}

		@Override
		public CompletableFuture<?> awaitRefusal(NodeName node, Duration timeout) {
			if (!this.knownPorts.contains(node)) {
				return CompletableFuture.completedFuture(true);
			}
			CompletableFuture<?> refused = new CompletableFuture<>();
			if (SimulatedElection.this.refuses && SimulatedElection.this.nodes.stream()
				.noneMatch((other) -> other.name.equals(node) && other.renamingSteps == 0)) {
				after(1, () -> this.stepRequested |= refused.complete(null));
			}
			return refused;
		}

		@Override
		public boolean hasPeers() {
			return SimulatedElection.this.hasPeers;
		}

		@Override
		public boolean isHealthy() {
			return this.healthy;
		}

		@Override
		public boolean hasBeenReady() {
			return true;
		}

		@Override
		public void awaitPauseCheck() {
			// The real implementation blocks a job until a leader that was paused knows
			// whether it still leads. SimulatedInstance starts no jobs during that time,
			// so there is nothing to block here.
		}

		@Override
		public String clusterName() {
			return "default";
		}

		@Override
		public void awaitLostLeader() {
			// The real implementation blocks until a disconnected leader reconnects or is
			// considered down. The simulation has no threads to block, so it queues the
			// calls to node-down listeners instead.
		}

		@Override
		public void awaitAnswers(BooleanSupplier done) {
			// As above
		}

		@Override
		public void jobBegun(String job) {
			// Nothing to do: the real implementation records the job's thread, but
			// simulated jobs have no thread
		}

		@Override
		public void sendClaims() {
			for (ElectionLoop.Call call : this.loop.takeCalls()) {
				SimulatedElection.this.calls++;
				after(SimulatedElection.this.delaySteps, () -> deliver(this, call));
			}
		}

		@Override
		public CompletableFuture<?> publish(boolean granted) {
			this.timesGranted += granted ? 1 : 0;
			CompletableFuture<?> returned = new CompletableFuture<>();
			after(2 * SimulatedElection.this.releaseSteps, () -> this.stepRequested |= returned.complete(null));
			return returned;
		}

		@Override
		public String leaveBehind() {
			return "a listener";
		}

		void pause(int steps) {
			this.pausedSteps = steps;
			this.asleep = false;
		}

		/**
		 * Simulate a pause in which the monotonic clock stands still.
		 */
		void sleep(int steps) {
			pause(steps);
			this.asleep = true;
		}

		/**
		 * Simulate a change of address: close all links, and rejoin under a new name
		 * after the given number of steps.
		 */
		void rename(int steps) {
			this.links.clear();
			this.renamingSteps = steps;
			linksChanged();
		}

		void toggleReadiness() {
			this.ready = !this.ready;
		}

		void yield() {
			this.loop.stepDown();
			this.loop.decide();
			act(this);
		}

		/**
		 * Simulate both stages of closing a context. The node refuses traffic now, and
		 * its {@code Leadership} bean stops up to 1 s later. As in a web application, the
		 * election may learn of the close one step after the change of readiness.
		 */
		void close() {
			this.ready = false;
			if (SimulatedElection.this.random.nextBoolean()) {
				this.loop.closing();
			}
			else {
				this.loop.decide();
				act(this);
				after(1, this.loop::closing);
			}
			after(DRAIN_STEPS, this::stop);
		}

		/**
		 * Stop the {@code Leadership} bean, which is the second stage of
		 * {@link #close()}.
		 */
		void stop() {
			this.active = false;
			this.loop.stop();
			act(this);
		}

		@Override
		public String toString() {
			return name() + " " + this.candidate.election().claim();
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
