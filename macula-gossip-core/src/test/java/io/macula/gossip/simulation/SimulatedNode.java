package io.macula.gossip.simulation;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.membership.AnnouncementOutcome;
import io.macula.gossip.membership.AnnouncementSchedule;
import io.macula.gossip.membership.Effect;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.Membership;
import io.macula.gossip.membership.MembershipSettings;
import io.macula.gossip.membership.MembershipView;
import io.macula.gossip.membership.PublishedMetadata;

/**
 * A simulated host that runs one node process. The process can be killed, restarted and
 * paused. Network input is queued while the process is paused.
 */
public final class SimulatedNode implements Effect.Executor {

	private static final int PORT = 45892;

	/**
	 * Combined size in bytes of the IP header, the UDP header and the announcement
	 * prefix.
	 */
	private static final int HEADER_BYTES = 28 + "MACULA_GOSSIP:".length();

	final int index;

	final NodeName name;

	/**
	 * Size of this node's announcement, including headers.
	 */
	final int datagramBytes;

	/**
	 * The links of this node, keyed by the remote node's index.
	 */
	final Map<Integer, SimulatedLink> links = new TreeMap<>();

	final Map<Integer, SimulatedDial> dials = new TreeMap<>();

	/**
	 * Incoming handshakes in progress, keyed by the remote node's index.
	 */
	final Map<Integer, SimulatedDial> accepting = new TreeMap<>();

	private final InetSocketAddress address;

	private final ClusterSimulation cluster;

	private final MembershipSettings settings;

	private final SplittableRandom random;

	private final Deque<Effect> effects = new ArrayDeque<>();

	private final Deque<Runnable> waiting = new ArrayDeque<>();

	private final BitSet up = new BitSet();

	private Membership membership;

	private AnnouncementSchedule schedule;

	private boolean running = true;

	private boolean reachable = true;

	private boolean paused;

	private int incarnation;

	private int announcements;

	private int downs;

	private int alternationErrors;

	SimulatedNode(int index, ClusterSimulation cluster, MembershipSettings settings, SplittableRandom random) {
		this.index = index;
		this.name = NodeName.of("node-" + index + "@host");
		this.datagramBytes = HEADER_BYTES + this.name.value().length();
		this.address = new InetSocketAddress(SimulatedNetwork.address(index), PORT);
		this.cluster = cluster;
		this.settings = settings;
		this.random = random;
		this.membership = new Membership(settings, random, this.effects::add, 0);
		this.schedule = new AnnouncementSchedule(settings.interval(), random, 0);
	}

	/**
	 * Return the membership table.
	 * @return a read-only view
	 */
	public MembershipView view() {
		return this.membership.view();
	}

	/**
	 * Return the nodes that this node currently reports as up.
	 * @return their indexes
	 */
	public BitSet up() {
		return this.up;
	}

	/**
	 * Return the name of the node.
	 * @return its name
	 */
	public NodeName name() {
		return this.name;
	}

	/**
	 * Return whether the process is alive.
	 * @return {@code true} if it is running or paused
	 */
	public boolean isRunning() {
		return this.running;
	}

	/**
	 * Return the number of announcements sent.
	 * @return the total across restarts
	 */
	public int announcements() {
		return this.announcements;
	}

	/**
	 * Return the number of down events that this node has reported.
	 * @return the count since the process last started
	 */
	public int downs() {
		return this.downs;
	}

	int alternationErrors() {
		return this.alternationErrors;
	}

	/**
	 * Return whether the host is reachable. A host can stay reachable after its node
	 * process has ended.
	 */
	boolean isReachable() {
		return this.reachable;
	}

	void start() {
		this.incarnation++;
		this.downs = 0;
		this.running = true;
		this.reachable = true;
		this.membership = new Membership(this.settings, this.random, this.effects::add, now());
		this.schedule = new AnnouncementSchedule(this.settings.interval(), this.random, now());
	}

	void end(boolean withHost) {
		this.running = false;
		this.reachable = !withHost;
		this.paused = false;
		this.waiting.clear();
		this.effects.clear();
		this.up.clear();
	}

	void pause() {
		this.paused = this.running;
	}

	/**
	 * Resume the paused process. A real node detects failures on one thread and handles
	 * input on another thread, and either thread may wake first. This method therefore
	 * runs those two steps in random order.
	 */
	void resume() {
		if (!this.paused) {
			return;
		}
		this.paused = false;
		if (this.random.nextBoolean()) {
			tick();
		}
		while (!this.waiting.isEmpty()) {
			this.waiting.remove().run();
		}
		tick();
	}

	/**
	 * Run an action now. If the process is paused, queue the action until the process
	 * resumes. The action is dropped if the process ends or restarts before the action
	 * runs.
	 */
	void input(Runnable action) {
		int targetIncarnation = this.incarnation;
		Runnable once = () -> {
			if (this.running && this.incarnation == targetIncarnation) {
				action.run();
				executeEffects();
			}
		};
		if (this.paused) {
			this.waiting.add(once);
		}
		else {
			once.run();
		}
	}

	/**
	 * Run the membership timers that are due, and return whether the node must send an
	 * announcement now.
	 */
	boolean advance(long now) {
		if (!this.running || this.paused) {
			return false;
		}
		boolean announce = this.schedule.nextAt() <= now;
		if (announce || this.membership.nextDeadline() <= now) {
			tick();
		}
		if (announce) {
			this.schedule.announced(now);
			this.announcements++;
		}
		return announce;
	}

	void receive(NodeName sender, InetSocketAddress source) {
		if (this.membership.announcementReceived(sender, source, 0, now()) == AnnouncementOutcome.NEWCOMER) {
			this.schedule.replyToNewcomer(this.membership.view().size(), now());
		}
	}

	/**
	 * Receive a datagram, or queue it if the process is paused.
	 */
	void arrived(SimulatedNode sender, boolean leave, int millis) {
		if (this.paused) {
			input(() -> receive(sender, leave, millis));
		}
		else if (this.running) {
			receive(sender, leave, millis);
			executeEffects();
		}
	}

	private void receive(SimulatedNode sender, boolean leave, int millis) {
		if (leave) {
			this.membership.leaveReceived(sender.name, sender.address.getAddress(), millis, millis, now());
		}
		else {
			receive(sender.name, sender.address);
		}
	}

	void linkUp(SimulatedNode other) {
		this.membership.linkUp(other.name, other.address.getAddress(), true, false, now());
	}

	void receiveMetadata(SimulatedNode other) {
		this.membership.metadataReceived(other.name, new PublishedMetadata("app", Map.of("at", String.valueOf(now()))),
				now());
	}

	void linkDown(SimulatedNode other, String cause) {
		this.membership.linkDown(other.name, cause, now());
	}

	void connectFailed(NodeName other, String cause) {
		this.membership.connectFailed(other, cause, now());
	}

	void probeAnswered(SimulatedNode other) {
		this.membership.probeAnswered(other.name, now());
	}

	@Override
	public void discovered(Member member) {
	}

	@Override
	public void up(Member member) {
		int other = this.cluster.index(member.name());
		this.alternationErrors += this.up.get(other) ? 1 : 0;
		this.up.set(other);
		this.cluster.report(this, other, null);
	}

	@Override
	public void down(Member member, NodeDownReason reason) {
		int other = this.cluster.index(member.name());
		this.alternationErrors += this.up.get(other) ? 0 : 1;
		this.up.clear(other);
		this.downs++;
		this.cluster.report(this, other, reason);
	}

	@Override
	public void metadataChanged(Member member) {
		this.alternationErrors += this.up.get(this.cluster.index(member.name())) ? 0 : 1;
	}

	@Override
	public void slower(Member member, Duration every) {
	}

	@Override
	public void connect(Member member, int linkPort) {
		this.cluster.links().dial(this, member.name());
	}

	@Override
	public void probe(Member member, boolean byDatagram) {
		this.cluster.links().probe(this, this.cluster.index(member.name()), byDatagram);
	}

	@Override
	public void close(Member member, String cause) {
		this.cluster.links().close(this, this.cluster.index(member.name()), cause);
	}

	private void tick() {
		this.membership.receiverPolled(now());
		this.membership.tick(now());
		executeEffects();
	}

	private void executeEffects() {
		while (!this.effects.isEmpty()) {
			this.effects.remove().execute(this);
		}
	}

	private long now() {
		return ClusterSimulation.nanos(this.cluster.now());
	}

}
