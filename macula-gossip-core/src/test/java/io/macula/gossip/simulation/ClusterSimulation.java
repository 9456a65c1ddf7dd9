package io.macula.gossip.simulation;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.membership.FailureDetection;
import io.macula.gossip.membership.MembershipSettings;
import org.jspecify.annotations.Nullable;

/**
 * Simulates nodes that announce themselves and connect over a simulated network. The
 * clock advances one millisecond at a time. The simulation is deterministic: the same
 * seed and the same method calls produce the same events.
 */
public final class ClusterSimulation {

	/**
	 * Time between two announcements of a node.
	 */
	public static final Duration INTERVAL = Duration.ofMillis(1500);

	private static final int HORIZON_MILLIS = 1024;

	private static final int LEAVE_FLAG = 1 << 30;

	private static final String FAKE_NAME_PREFIX = "stranger-";

	private final List<SimulatedNode> nodes = new ArrayList<>();

	private final Timeline timeline = new Timeline();

	private final SimulatedNetwork network;

	private final SimulatedLinks links;

	private final Watcher watcher;

	/**
	 * Ring buffer of datagrams in flight, indexed by arrival time in milliseconds. A slot
	 * holds two node indexes for each datagram: the sender, then the receiver.
	 */
	private final List<IntList> inFlight = new ArrayList<>();

	private long bytesReceived;

	/**
	 * Create a cluster whose nodes start when the simulation is first run.
	 * @param size the number of nodes
	 * @param mode the connection mode
	 * @param seed the random seed
	 */
	public ClusterSimulation(int size, ConnectionMode mode, long seed) {
		this(size, mode, size, seed, (at, observer, subject, reason) -> {
		});
	}

	/**
	 * Create a cluster whose nodes start when the simulation is first run.
	 * @param size the number of nodes
	 * @param mode the connection mode
	 * @param maxNodes the maximum size of each membership table
	 * @param seed the random seed
	 * @param watcher the listener for the up and down events of all nodes
	 */
	public ClusterSimulation(int size, ConnectionMode mode, int maxNodes, long seed, Watcher watcher) {
		SplittableRandom random = new SplittableRandom(seed);
		MembershipSettings settings = new MembershipSettings(mode, INTERVAL, FailureDetection.forInterval(INTERVAL),
				maxNodes);
		for (int i = 0; i < size; i++) {
			this.nodes.add(new SimulatedNode(i, this, settings, random.split()));
		}
		for (int i = 0; i < HORIZON_MILLIS; i++) {
			this.inFlight.add(new IntList());
		}
		this.network = new SimulatedNetwork(size, random);
		this.links = new SimulatedLinks(this, this.timeline, this.network, this.nodes);
		this.watcher = watcher;
	}

	/**
	 * Return the network that connects the nodes.
	 * @return the network
	 */
	public SimulatedNetwork network() {
		return this.network;
	}

	/**
	 * Return the nodes.
	 * @return all nodes, in index order
	 */
	public List<SimulatedNode> nodes() {
		return this.nodes;
	}

	/**
	 * Run the simulation until the given time.
	 * @param millis the time at which to stop, in milliseconds since the simulation began
	 */
	public void runUntil(int millis) {
		while (this.timeline.now() < millis) {
			this.timeline.advance();
			deliver();
			for (int sender = 0; sender < this.nodes.size(); sender++) {
				if (this.nodes.get(sender).advance(nanos(now()))) {
					send(sender);
				}
			}
		}
	}

	/**
	 * Run the simulation for the given duration.
	 * @param millis the duration in milliseconds
	 */
	public void run(int millis) {
		runUntil(now() + millis);
	}

	/**
	 * Return the current simulated time.
	 * @return the simulated milliseconds elapsed, or -1 if the simulation has not run yet
	 */
	public int now() {
		return this.timeline.now();
	}

	/**
	 * Kill a node's process. Its host stays reachable and refuses connections.
	 * @param node the index of the node
	 */
	public void kill(int node) {
		end(node, false);
	}

	/**
	 * Simulate a power failure on a node's host. The host becomes unreachable, and the
	 * node's links are not closed.
	 * @param node the index of the node
	 */
	public void vanish(int node) {
		end(node, true);
	}

	/**
	 * Stop a node gracefully, with a leave message.
	 * @param node the index of the node
	 */
	public void leave(int node) {
		if (this.nodes.get(node).isRunning()) {
			end(node, false);
			send(node | LEAVE_FLAG);
		}
	}

	/**
	 * Restart a stopped node under the same name.
	 * @param node the index of the node
	 */
	public void restart(int node) {
		if (!this.nodes.get(node).isRunning()) {
			this.nodes.get(node).start();
		}
	}

	/**
	 * Pause a node's process.
	 * @param node the index of the node
	 * @param millis the length of the pause in milliseconds
	 */
	public void pause(int node, int millis) {
		SimulatedNode paused = this.nodes.get(node);
		paused.pause();
		this.timeline.after(millis, paused::resume);
	}

	/**
	 * Deliver an announcement for a node that does not exist.
	 * @param node the index of the node that receives the announcement
	 * @param number the number from which the fake name and address are derived
	 */
	public void deliverFakeAnnouncement(int node, int number) {
		SimulatedNode receiver = this.nodes.get(node);
		receiver.input(() -> receiver.receive(NodeName.of(FAKE_NAME_PREFIX + number + "@host"),
				new InetSocketAddress(SimulatedNetwork.address(this.nodes.size() + number), 1)));
	}

	/**
	 * Return the number of remote nodes that each running node considers up.
	 * @return one count per running node
	 */
	public IntStream view() {
		return this.nodes.stream().filter(SimulatedNode::isRunning).mapToInt((node) -> node.up().cardinality());
	}

	/**
	 * Return whether every running node considers exactly the other running nodes to be
	 * up.
	 * @return whether membership has converged
	 */
	public boolean hasConverged() {
		BitSet running = new BitSet();
		this.nodes.stream().filter(SimulatedNode::isRunning).forEach((node) -> running.set(node.index));
		return this.nodes.stream().filter(SimulatedNode::isRunning).allMatch((node) -> {
			BitSet seen = (BitSet) node.up().clone();
			seen.set(node.index);
			return seen.equals(running);
		});
	}

	/**
	 * Return whether every link is registered on both of the nodes that it connects.
	 * @return whether the links are consistent
	 */
	public boolean areLinksConsistent() {
		return this.links.isConsistent();
	}

	/**
	 * Count the events that were out of sequence. An up event is out of sequence if its
	 * node was already up. A down or metadata event is out of sequence if its node was
	 * not up.
	 * @return the count, which should be 0
	 */
	public int alternationErrors() {
		return this.nodes.stream().mapToInt(SimulatedNode::alternationErrors).sum();
	}

	/**
	 * Return the total size of the multicast datagrams delivered to all nodes.
	 * @return the size in bytes, including IP and UDP headers
	 */
	public long bytesReceived() {
		return this.bytesReceived;
	}

	SimulatedLinks links() {
		return this.links;
	}

	/**
	 * Return the index of a node. A nonexistent node from a fake announcement gets a
	 * higher index than any real node.
	 */
	int index(NodeName name) {
		String local = name.localPart();
		int number = Integer.parseInt(local, local.indexOf('-') + 1, local.length(), 10);
		return local.startsWith(FAKE_NAME_PREFIX) ? this.nodes.size() + number : number;
	}

	void report(SimulatedNode observer, int subject, @Nullable NodeDownReason reason) {
		this.watcher.onEvent(now(), observer.index, subject, reason);
	}

	static long nanos(int millis) {
		return millis * 1_000_000L;
	}

	private void end(int number, boolean withHost) {
		SimulatedNode node = this.nodes.get(number);
		if (node.isRunning()) {
			this.links.end(node, withHost);
			node.end(withHost);
		}
	}

	private void send(int senderAndKind) {
		int sender = senderAndKind & ~LEAVE_FLAG;
		for (int receiver = 0; receiver < this.nodes.size(); receiver++) {
			if (receiver != sender && this.nodes.get(receiver).isRunning()) {
				int copies = this.network.copies();
				for (int copy = 0; copy < copies; copy++) {
					if (!this.network.losesAnnouncement(sender, receiver)) {
						int arrival = now() + this.network.delay();
						this.inFlight.get(arrival % HORIZON_MILLIS).add(senderAndKind, receiver);
					}
				}
			}
		}
	}

	private void deliver() {
		IntList arrivals = this.inFlight.get(now() % HORIZON_MILLIS);
		for (int i = 0; i < arrivals.size; i += 2) {
			SimulatedNode sender = this.nodes.get(arrivals.values[i] & ~LEAVE_FLAG);
			SimulatedNode receiver = this.nodes.get(arrivals.values[i + 1]);
			boolean leaveMessage = (arrivals.values[i] & LEAVE_FLAG) != 0;
			this.bytesReceived += sender.datagramBytes;
			receiver.arrived(sender, leaveMessage, now());
		}
		arrivals.size = 0;
	}

	/**
	 * Receives the up and down events of all nodes.
	 */
	public interface Watcher {

		/**
		 * Called when a node reports a remote node as up or down.
		 * @param at the simulated time in milliseconds
		 * @param observer the index of the reporting node
		 * @param subject the index of the remote node
		 * @param reason the reason why the remote node is down, or {@code null} if it is
		 * up
		 */
		void onEvent(int at, int observer, int subject, @Nullable NodeDownReason reason);

	}

	private static final class IntList {

		private int[] values = new int[256];

		private int size;

		void add(int first, int second) {
			if (this.size + 2 > this.values.length) {
				this.values = Arrays.copyOf(this.values, 2 * this.values.length);
			}
			this.values[this.size++] = first;
			this.values[this.size++] = second;
		}

	}

}
