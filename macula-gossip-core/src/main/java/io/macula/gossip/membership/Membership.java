package io.macula.gossip.membership;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;

/**
 * The state machine that tracks the nodes of the cluster. It is deterministic: the same
 * inputs give the same effects.
 * <p>
 * Times are nanoseconds of one monotonic clock, and must not decrease between inputs. Not
 * thread-safe: the caller serializes the inputs.
 */
public final class Membership {

	/**
	 * How many intervals a node's previous address remains valid.
	 */
	private static final int PREVIOUS_ADDRESS_INTERVALS = 2;

	/**
	 * The minimum delay between two scans of the table, per hundred nodes.
	 */
	private static final long SCAN_DELAY_NANOS_PER_HUNDRED = 1_000_000;

	/**
	 * The delay between scans is capped at the interval divided by this value.
	 */
	private static final int MAX_SCAN_DELAY_FRACTION = 100;

	private final NodeTable table;

	private final MembershipSettings settings;

	private final RecentLeaves recentLeaves;

	private final Transitions transitions;

	private final ConnectionRule rule;

	private final long interval;

	private final long suspectAfter;

	private final long forgetAfter;

	private final LocalHealth localHealth;

	private long nextDeadline;

	/** How many nodes were suspected after the last tick. */
	private int suspects;

	/**
	 * Create an empty table.
	 * @param settings the settings
	 * @param random the source of random reconnect delays
	 * @param effects receives the effects of an input while it is being handled
	 * @param now the current time
	 */
	public Membership(MembershipSettings settings, RandomGenerator random, Consumer<Effect> effects, long now) {
		this.settings = settings;
		this.table = new NodeTable(settings.maxNodes(), settings.maxPerSource());
		this.interval = settings.interval().toNanos();
		this.recentLeaves = new RecentLeaves(settings.maxNodes(), this.interval / 2);
		this.transitions = new Transitions(effects);
		this.localHealth = new LocalHealth(this.interval, settings.mode() == ConnectionMode.HEARTBEAT, now);
		this.rule = switch (settings.mode()) {
			case DISTRIBUTION -> new LinkRule(this.transitions, random, settings.interval(), settings.limits(),
					() -> settings.readDelayNanos(view().size()), () -> this.suspects);
			case HEARTBEAT -> new HeartbeatRule(this.transitions, this.localHealth, settings);
		};
		this.suspectAfter = settings.limits().suspectAfter().toNanos();
		this.forgetAfter = settings.limits().forgetAfter().toNanos();
		this.nextDeadline = now + this.suspectAfter;
	}

	/**
	 * Handle an accepted announcement.
	 * @param node the sender, never this node
	 * @param source the sender's socket address
	 * @param linkPort the TCP port on which it accepts links, or 0 if not announced
	 * @param now the current time
	 * @return the outcome
	 */
	public AnnouncementOutcome announcementReceived(NodeName node, InetSocketAddress source, int linkPort, long now) {
		MemberEntry entry = this.table.get(node);
		boolean newcomer = false;
		if (entry == null) {
			AnnouncementOutcome refusal = this.recentLeaves.hasJustLeft(node, now) ? AnnouncementOutcome.LEFT
					: this.table.makeRoom(source.getAddress(), now);
			if (refusal != null) {
				return refusal;
			}
			entry = add(node, source.getAddress(), now);
			newcomer = true;
		}
		else if (!entry.isUp()) {
			newcomer = now - entry.lastHeardAt() >= this.suspectAfter;
		}
		if (now - entry.lastHeardAt() > this.settings.onTimeNanos()) {
			entry.lateAt = now;
		}
		entry.recordAnnouncement(now);
		if (!entry.isUp() || (linkPort != 0 && entry.isAt(source.getAddress()))) {
			entry.linkPort = linkPort;
		}
		newcomer |= this.rule.announcementReceived(entry, source, now);
		entryChanged(entry, now);
		if (newcomer) {
			// With a key, a node that cannot answer a challenge must dial this one, so it
			// needs an early reply
			boolean contacted = entry.connecting && !entry.reconnectRequested && this.settings.forgeable();
			return contacted ? AnnouncementOutcome.CONTACTED : AnnouncementOutcome.NEWCOMER;
		}
		return AnnouncementOutcome.KNOWN;
	}

	/**
	 * Handle an accepted leave message. It is honoured once, and only if the node is
	 * known, the message comes from the source of its announcements, and the timestamp is
	 * close to the current time and newer than that of the node's previous leave message.
	 * For half an interval afterwards, the node's announcements are treated as sent
	 * before it. A node that is linked or being dialled is not removed.
	 * @param node the sender, never this node
	 * @param address the source address
	 * @param sentMillis when it was sent, by the sender's wall clock
	 * @param wallMillis the current time by the local wall clock, in the same unit
	 * @param now the current time
	 * @return {@link AnnouncementOutcome#STALE} if it was refused;
	 * {@link AnnouncementOutcome#KNOWN} if it was honoured, duplicates one that was, or
	 * names an unknown node
	 */
	public AnnouncementOutcome leaveReceived(NodeName node, InetAddress address, long sentMillis, long wallMillis,
			long now) {
		MemberEntry entry = this.table.get(node);
		if (entry == null) {
			return AnnouncementOutcome.KNOWN;
		}
		if (!entry.announcesFrom(address, now - PREVIOUS_ADDRESS_INTERVALS * this.interval)) {
			return AnnouncementOutcome.STALE;
		}
		return switch (this.recentLeaves.admit(node, sentMillis, wallMillis, now)) {
			case STALE -> AnnouncementOutcome.STALE;
			case DUPLICATE -> AnnouncementOutcome.KNOWN;
			case NEW -> {
				if (this.rule.leaveReceived(entry)) {
					this.table.remove(entry);
					this.transitions.down(entry, NodeDownReason.LEFT, "the node sent a leave message");
				}
				yield AnnouncementOutcome.KNOWN;
			}
		};
	}

	/**
	 * Handle an established link, whichever side dialled. If the node will send its
	 * metadata, the up event is deferred until the metadata or a probe response arrives.
	 * @param node the node
	 * @param address the remote address of the link
	 * @param sendsMetadata whether the node will send its metadata over the link, as JVM
	 * nodes do. Other nodes are suspected for silence only once they have announced
	 * themselves
	 * @param local whether the link is authenticated and its address is this machine's
	 * @param now the current time
	 */
	public void linkUp(NodeName node, InetAddress address, boolean sendsMetadata, boolean local, long now) {
		MemberEntry entry = this.table.get(node);
		if (entry == null && this.table.makeRoomForLinked()) {
			entry = add(node, address, now);
		}
		if (entry == null) {
			this.transitions.close(new MemberEntry(node, address, new Source(), now),
					"the table of " + this.settings.maxNodes() + " nodes is full");
			return;
		}
		entry.setPublished(PublishedMetadata.NONE);
		entry.localLink = local;
		this.rule.linkUp(entry, address, sendsMetadata, now);
		entryChanged(entry, now);
	}

	/**
	 * Handle a node that has authenticated but belongs to another environment. It stays
	 * listed while it announces itself, and is not dialled again.
	 * @param node the node
	 * @param address the remote address of its connection
	 * @param cause the explanation
	 * @param now the current time
	 */
	public void excluded(NodeName node, InetAddress address, String cause, long now) {
		MemberEntry entry = this.table.get(node);
		if (entry == null && this.table.makeRoom(address, now) == null) {
			entry = add(node, address, now);
		}
		if (entry != null && !entry.isUp()) {
			entry.excluded = true;
			entry.connecting = false;
			entry.reconnectRequested = false;
			entry.down(cause);
			entryChanged(entry, now);
		}
	}

	/**
	 * Handle a closed link.
	 * @param node the node
	 * @param cause the human-readable reason
	 * @param now the current time
	 */
	public void linkDown(NodeName node, String cause, long now) {
		linkDown(node, NodeDownReason.LINK_CLOSED, cause, now);
	}

	/**
	 * Handle a link that has closed after the node's leave message.
	 * @param node the node
	 * @param cause the human-readable reason
	 * @param now the current time
	 */
	public void linkLeft(NodeName node, String cause, long now) {
		linkDown(node, NodeDownReason.LEFT, cause, now);
	}

	/**
	 * Without lambdas, whose first use would delay the first down event.
	 */
	private void linkDown(NodeName node, NodeDownReason reason, String cause, long now) {
		MemberEntry entry = this.table.get(node);
		if (entry != null) {
			this.rule.linkDown(entry, reason, cause, now);
			entryChanged(entry, now);
		}
	}

	/**
	 * Handle metadata received over a link. Call this only between {@link #linkUp} and
	 * {@link #linkDown} for the node.
	 * @param node the node
	 * @param published the metadata
	 * @param now the current time
	 */
	public void metadataReceived(NodeName node, PublishedMetadata published, long now) {
		ifKnown(node, (entry) -> {
			if (entry.isUp()) {
				this.transitions.metadataReceived(entry, published, now);
			}
		});
	}

	/**
	 * Handle a failed connection attempt.
	 * @param node the node
	 * @param cause the human-readable reason
	 * @param now the current time
	 */
	public void connectFailed(NodeName node, String cause, long now) {
		ifKnown(node, now, (entry) -> this.rule.connectFailed(entry, cause, now));
	}

	/**
	 * Handle this node's refusal to dial a node whose announcement may be forged.
	 * @param node the node
	 * @param cause the human-readable reason
	 * @param now the current time
	 */
	public void connectRefused(NodeName node, String cause, long now) {
		ifKnown(node, now, (entry) -> this.rule.connectRefused(entry, cause, now));
	}

	/**
	 * Handle a rejected incoming link. The peer has not authenticated, and could be using
	 * any name.
	 * @param node the node
	 * @param cause the human-readable reason
	 */
	public void linkRefused(NodeName node, String cause) {
		ifKnown(node, (entry) -> this.rule.linkRefused(entry, cause));
	}

	/**
	 * Handle a response to a probe.
	 * @param node the node
	 * @param now the current time
	 */
	public void probeAnswered(NodeName node, long now) {
		ifKnown(node, (entry) -> this.rule.probeAnswered(entry, now));
	}

	/**
	 * Apply failure detection to a linked node that does not announce itself, because it
	 * is probed in each interval.
	 * @param node the node
	 */
	public void monitor(NodeName node) {
		ifKnown(node, (entry) -> entry.announces = true);
	}

	/**
	 * Record that the receiver read its pending datagrams, or found none. Call this more
	 * often than every two intervals, even when idle. Otherwise no node is declared down
	 * for silence, because its announcements may still be buffered.
	 * @param now the current time
	 */
	public void receiverPolled(long now) {
		this.localHealth.receiverPolled(now);
	}

	/**
	 * Like {@link #receiverPolled}, but datagrams arrived faster than they were read. In
	 * heartbeat mode, silence is counted again from now, which delays declaring a node
	 * down by at most ten intervals.
	 * @param now the current time
	 */
	public void overloaded(long now) {
		this.localHealth.overloaded(now);
	}

	/**
	 * Record that this node has started receiving on a new or restored interface. No node
	 * is declared down for two intervals, because its announcements may have been lost
	 * while the interface was unavailable.
	 * @param now the current time
	 */
	public void interfaceJoined(long now) {
		this.localHealth.interfaceJoined(now);
	}

	/**
	 * Run the timeouts that are due. Call this at {@link #nextDeadline()}, and at least
	 * once per interval in any case. A late call is treated as a pause of this process,
	 * and no node is declared down until there has been time to receive again.
	 * @param now the current time
	 */
	public void tick(long now) {
		this.localHealth.ticked(now, this.nextDeadline);
		long detectFrom = this.localHealth.detectFrom();
		List<MemberEntry> changed = new ArrayList<>(0);
		long next = now + this.suspectAfter;
		int suspects = 0;
		for (MemberEntry entry : this.table) {
			if (entry.isExpired(now, this.forgetAfter)) {
				this.table.remove(entry);
				continue;
			}
			if (entry.isUp()) {
				this.rule.checkLiveness(entry, now, now - detectFrom >= 0);
				suspects += (entry.state() == NodeState.SUSPECTED) ? 1 : 0;
			}
			next = MonotonicTime.earlier(next,
					entry.isUp() ? this.rule.deadline(entry, detectFrom) : this.rule.reconnectIfDue(entry, now));
			if (this.table.isOutdated(entry)) {
				changed.add(entry);
			}
		}
		this.suspects = suspects;
		this.table.updateAll(changed);
		this.recentLeaves.prune(now);
		long scanDelay = Math.min(view().size() / 100 * SCAN_DELAY_NANOS_PER_HUNDRED,
				this.interval / MAX_SCAN_DELAY_FRACTION);
		this.nextDeadline = MonotonicTime.later(next, now + scanDelay);
	}

	/**
	 * Mark all nodes as down and empty the table, because this node is stopping.
	 */
	public void stop() {
		this.table.removeAll()
			.forEach((entry) -> this.transitions.down(entry, NodeDownReason.STOPPED, "this node stopped"));
	}

	/**
	 * Return the earliest time at which {@link #tick(long)} may have work to do.
	 * @return a time of the monotonic clock
	 */
	public long nextDeadline() {
		return this.nextDeadline;
	}

	/**
	 * Return a read-only view of the table.
	 * @return the view, always the same instance
	 */
	public MembershipView view() {
		return this.table.view();
	}

	/**
	 * Update the entry's eviction order, and bring the next tick forward if the entry
	 * needs it.
	 */
	private void entryChanged(MemberEntry entry, long now) {
		this.table.update(entry);
		if (entry.shouldReconnect(now)) {
			this.nextDeadline = MonotonicTime.earlier(this.nextDeadline, entry.reconnectAt);
		}
		if (entry.upEventPending) {
			this.nextDeadline = MonotonicTime.earlier(this.nextDeadline,
					this.rule.deadline(entry, this.localHealth.detectFrom()));
		}
	}

	private void ifKnown(NodeName node, long now, Consumer<MemberEntry> change) {
		ifKnown(node, (entry) -> {
			change.accept(entry);
			entryChanged(entry, now);
		});
	}

	private void ifKnown(NodeName node, Consumer<MemberEntry> change) {
		MemberEntry entry = this.table.get(node);
		if (entry != null) {
			change.accept(entry);
			this.table.update(entry);
		}
	}

	private MemberEntry add(NodeName node, InetAddress address, long now) {
		MemberEntry entry = this.table.add(node, address, now);
		this.transitions.discovered(entry);
		return entry;
	}

}
