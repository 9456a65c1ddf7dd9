package io.macula.gossip.service.diagnostics;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.MembershipView;
import io.macula.gossip.service.config.GossipSettings;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the network has stopped forwarding multicast, as a switch does with IGMP
 * snooping and no querier. Links outlast that, but a new instance finds nobody. The
 * evidence is a linked member on another host whose multicast used to arrive. Times are
 * monotonic nanoseconds. Thread-safe.
 */
public final class MulticastOutage {

	private static final Duration MIN_SILENCE = Duration.ofMinutes(1);

	private static final int SILENT_INTERVALS = 4;

	/** A member may have a longer interval than this node. This many gaps show it. */
	private static final int MIN_GAPS = 4;

	private final GossipSettings settings;

	private final Predicate<InetAddress> isLocal;

	private final boolean needsMulticast;

	private final long interval;

	private final long limit;

	private final Map<NodeName, Sender> senders = new HashMap<>();

	private volatile boolean received;

	private volatile @Nullable String warning;

	/**
	 * Create the check.
	 * @param settings the settings
	 * @param isLocal tests for this machine's addresses, whose multicast passes no switch
	 */
	public MulticastOutage(GossipSettings settings, Predicate<InetAddress> isLocal) {
		this.settings = settings;
		this.isLocal = isLocal;
		this.needsMulticast = settings.callbacks().peerSources().isEmpty()
				&& settings.group().getAddress().isMulticastAddress();
		this.interval = settings.interval().toNanos();
		// A paused member is suspected before the limit
		this.limit = Collections.max(List.of(MIN_SILENCE, settings.interval().multipliedBy(SILENT_INTERVALS),
				settings.membership().limits().suspectAfter().multipliedBy(3).dividedBy(2)))
			.toNanos();
	}

	/**
	 * Record any datagram that was sent to the group, even another cluster's.
	 */
	public void multicastReceived(InetAddress source) {
		if (!this.received && !this.isLocal.test(source)) {
			this.received = true;
		}
	}

	/**
	 * Record an accepted announcement.
	 */
	public synchronized void announced(NodeName node, InetAddress source, boolean multicast, long now) {
		Sender sender = this.senders.get(node);
		if (sender == null && multicast && this.needsMulticast
				&& this.senders.size() < this.settings.membership().maxNodes() && !this.isLocal.test(source)) {
			this.senders.put(node, new Sender(now));
		}
		// One announcement can arrive by several paths
		else if (sender != null && now - sender.lastAt >= this.interval / 2) {
			sender.lastAt = now;
			sender.gaps++;
		}
	}

	public synchronized void down(NodeName node) {
		this.senders.remove(node);
	}

	/**
	 * Count the silence since the last review. Called about once per interval.
	 * @param members the current members
	 * @param isJvm tests for a link with a JVM node. A BEAM node keeps its links when its
	 * gossip process stops, so its silence is no evidence.
	 * @param elapsed the time since the last review
	 * @return the warning, if an outage has just been noticed
	 */
	public synchronized @Nullable String review(MembershipView members, Predicate<NodeName> isJvm, long elapsed) {
		boolean silent = !this.received;
		if (!silent) {
			this.received = false;
			this.warning = null;
		}
		this.senders.keySet().removeIf((node) -> members.member(node) == null);
		for (Map.Entry<NodeName, Sender> entry : this.senders.entrySet()) {
			Member member = members.member(entry.getKey());
			Sender sender = entry.getValue();
			// A pause of either node is no silence of the network
			boolean responds = member != null && member.state() == NodeState.CONNECTED;
			long counted = responds ? Math.min(elapsed, 2 * this.interval) : 0;
			sender.silence = silent ? sender.silence + counted : 0;
			if (this.warning == null && sender.isOverdue(this.limit) && isJvm.test(entry.getKey())) {
				this.warning = describe(entry.getKey());
				return this.warning;
			}
		}
		return null;
	}

	private String describe(NodeName member) {
		return "Multicast from other hosts no longer arrives at %s, although %s stayed linked. New instances may not find the cluster. Likely cause: a switch has IGMP or MLD snooping, but no querier. Enable a querier, or set macula.gossip.peers."
			.formatted(this.settings.group().getAddress().getHostAddress(), member);
	}

	/**
	 * Return the warning until multicast arrives again.
	 */
	public @Nullable String warning() {
		return this.warning;
	}

	/**
	 * A node on another host whose multicast has arrived.
	 */
	private static final class Sender {

		private final long firstAt;

		private long lastAt;

		private long gaps;

		private long silence;

		Sender(long now) {
			this.firstAt = now;
			this.lastAt = now;
		}

		boolean isOverdue(long limit) {
			return this.gaps >= MIN_GAPS
					&& this.silence >= Math.max(limit, (this.lastAt - this.firstAt) / this.gaps * SILENT_INTERVALS);
		}

	}

}
