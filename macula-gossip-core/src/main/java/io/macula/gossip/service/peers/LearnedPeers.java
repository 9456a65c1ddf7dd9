package io.macula.gossip.service.peers;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * The peers that this node learned from its links. A member stays a peer while it is
 * connected to this node or to a linked node, and for a while afterwards. A member whose
 * multicast arrives gets no unicast announcements. Thread-safe.
 */
public final class LearnedPeers {

	/**
	 * How long announcements are still sent to an unreachable member. A partition looks
	 * like a dead host, and may outlast the seed node.
	 */
	static final Duration KEEP_UNREACHABLE = Duration.ofHours(24);

	/**
	 * After this time, an unreachable member is sent only one announcement in
	 * {@link #SLOW_ROUNDS}.
	 */
	static final Duration SLOW_AFTER = Duration.ofMinutes(5);

	static final int SLOW_ROUNDS = 20;

	private final int max;

	private final long forgetAfter;

	private final Map<NodeName, Peer> peers = new LinkedHashMap<>();

	private final Map<NodeName, Long> multicastAt = new LinkedHashMap<>();

	/**
	 * Nodes of other environments, which a node without an environment may report.
	 */
	private final Set<NodeName> excluded = new LinkedHashSet<>();

	private long round;

	/**
	 * Create an empty set.
	 * @param max the maximum number of peers
	 * @param forgetAfter how long a member that has left is kept, in case it restarts
	 */
	public LearnedPeers(int max, Duration forgetAfter) {
		this.max = max;
		this.forgetAfter = forgetAfter.toNanos();
	}

	/**
	 * Replace the members that a linked node reports.
	 * @return whether some should be sent an announcement soon
	 */
	public synchronized boolean reported(NodeName reporter, List<MemberAddress> members, long now) {
		this.peers.values().forEach((peer) -> peer.reporters.remove(reporter));
		boolean found = false;
		for (MemberAddress member : members) {
			boolean known = this.peers.containsKey(member.node());
			Peer peer = this.excluded.contains(member.node()) ? null : peer(member, now);
			if (peer != null) {
				peer.reporters.add(reporter);
				peer.neededAt = now;
				peer.member = peer.connected ? peer.member : member;
				found |= !known && !hasRecentMulticast(member.node(), now);
			}
		}
		return found && !hasRecentMulticast(reporter, now);
	}

	/**
	 * Update the peers from this node's current state, and remove the expired ones.
	 * @param connected the members that are up
	 * @param linked the nodes whose reports are still valid
	 * @param now the current monotonic time, in nanoseconds
	 */
	public synchronized void review(List<MemberAddress> connected, Set<NodeName> linked, long now) {
		this.peers.values().forEach((peer) -> peer.connected = false);
		Set<InetSocketAddress> inUse = new HashSet<>();
		for (MemberAddress member : connected) {
			inUse.add(member.address());
			this.excluded.remove(member.node());
			Peer peer = peer(member, now);
			if (peer != null) {
				peer.member = member;
				peer.connected = true;
			}
		}
		this.peers.values().removeIf((peer) -> {
			peer.reporters.retainAll(linked);
			if (peer.connected || !peer.reporters.isEmpty()) {
				peer.neededAt = now;
			}
			boolean sought = peer.unreachable && !inUse.contains(peer.member.address());
			return now - peer.neededAt >= (sought ? KEEP_UNREACHABLE.toNanos() : this.forgetAfter);
		});
	}

	/**
	 * Record that a member went down.
	 * @param node the member
	 * @param unreachable whether it stopped responding, rather than closing its link
	 * @param now the current monotonic time, in nanoseconds
	 */
	public synchronized void down(NodeName node, boolean unreachable, long now) {
		Peer peer = this.peers.get(node);
		if (peer != null) {
			peer.unreachable = unreachable && !hasRecentMulticast(node, now);
		}
	}

	/**
	 * Forget a node of another environment, and any vanished member whose address it now
	 * has.
	 */
	public synchronized void exclude(NodeName node, InetSocketAddress address) {
		this.peers.remove(node);
		this.peers.values()
			.removeIf((peer) -> !peer.connected && peer.reporters.isEmpty() && peer.member.address().equals(address));
		this.excluded.add(node);
		if (this.excluded.size() > this.max) {
			this.excluded.remove(this.excluded.iterator().next());
		}
	}

	public synchronized void multicastReceived(NodeName node, long now) {
		this.multicastAt.remove(node);
		this.multicastAt.put(node, now);
		if (this.multicastAt.size() > this.max) {
			this.multicastAt.remove(this.multicastAt.keySet().iterator().next());
		}
	}

	/**
	 * Record a unicast announcement from a node. The reply to it replaces the next
	 * regular announcement to that node.
	 */
	synchronized void unicastReceived(NodeName node) {
		Peer peer = this.peers.get(node);
		if (peer != null) {
			peer.answered = true;
		}
	}

	/**
	 * Add the targets of one announcement.
	 */
	synchronized void addTargets(Set<InetSocketAddress> targets, long now) {
		boolean slowRound = this.round++ % SLOW_ROUNDS == 0;
		this.peers.forEach((node, peer) -> {
			if (!peer.answered && !hasRecentMulticast(node, now)
					&& (slowRound || now - peer.neededAt < SLOW_AFTER.toNanos())) {
				InetSocketAddress address = peer.member.address();
				targets.add(address);
				if (!peer.connected && !peer.reporters.isEmpty() && peer.member.sourcePort() != 0) {
					targets.add(new InetSocketAddress(address.getAddress(), peer.member.sourcePort()));
				}
			}
			peer.answered = false;
		});
	}

	/**
	 * Return the peers that are reached by unicast.
	 */
	synchronized List<MemberAddress> list(long now) {
		return this.peers.values()
			.stream()
			.map((peer) -> peer.member)
			.filter((member) -> !hasRecentMulticast(member.node(), now))
			.toList();
	}

	public synchronized boolean hasRecentMulticast(NodeName node, long now) {
		Long at = this.multicastAt.get(node);
		return at != null && now - at < this.forgetAfter;
	}

	/**
	 * Return a member's peer, or {@code null} if there is no room for it.
	 */
	private @Nullable Peer peer(MemberAddress member, long now) {
		if (!this.peers.containsKey(member.node()) && this.peers.size() >= this.max) {
			Optional<Peer> stalest = this.peers.values()
				.stream()
				.filter((peer) -> now - peer.neededAt >= this.forgetAfter)
				.max(Comparator.comparingLong((peer) -> now - peer.neededAt));
			if (stalest.isEmpty()) {
				return null;
			}
			this.peers.remove(stalest.get().member.node());
		}
		return this.peers.computeIfAbsent(member.node(), (node) -> new Peer(member, now));
	}

	private static final class Peer {

		private final Set<NodeName> reporters = new HashSet<>();

		private MemberAddress member;

		/**
		 * When this node was last linked with the peer, or another node last listed it,
		 * in nanoseconds. The time until the peer is forgotten counts from here.
		 */
		private long neededAt;

		private boolean connected;

		private boolean unreachable;

		private boolean answered;

		Peer(MemberAddress member, long now) {
			this.member = member;
			this.neededAt = now;
		}

	}

}
