package io.macula.gossip.leader;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * One node's part in the election, after Lamport's bakery algorithm. A ready node takes a
 * ticket above all that it knows, and the lowest ticket leads. A node takes a ticket, and
 * later the lead, only after every peer has confirmed its previous step.
 * <p>
 * It has no I/O, thread or clock. Not thread-safe.
 */
final class Election {

	/**
	 * While discovered nodes are still connecting, the initial delay is extended up to
	 * this factor.
	 */
	private static final int MAX_DELAYS = 4;

	private static final Comparator<Map.Entry<NodeName, Claim>> RANK = Comparator.<Map.Entry<NodeName, Claim>, Boolean>comparing(
			(entry) -> !entry.getValue().hasTicket())
		.thenComparing((entry) -> entry.getValue().isolated())
		.thenComparingLong((entry) -> entry.getValue().ticket())
		.thenComparing(Map.Entry::getKey);

	private final NodeName self;

	private final ElectionSettings settings;

	private final Map<NodeName, Peer> peers = new HashMap<>();

	private Claim claim = new Claim(1, 0, false, false);

	/**
	 * The version with which the ticket last changed.
	 */
	private long ticketVersion = 1;

	private long highestTicket;

	private long listeningSince;

	private long steppedAt;

	private boolean leader;

	Election(NodeName self, ElectionSettings settings, long now) {
		this.self = self;
		this.settings = settings;
		this.listeningSince = now;
		this.steppedAt = now;
	}

	NodeName self() {
		return this.self;
	}

	Claim claim() {
		return this.claim;
	}

	boolean isLeader(long now) {
		return this.leader && !wasPaused(now);
	}

	@Nullable NodeName leader(long now) {
		if (wasPaused(now)) {
			return null;
		}
		return this.leader ? this.self
				: claims().filter((entry) -> entry.getValue().leading()).min(RANK).map(Map.Entry::getKey).orElse(null);
	}

	/**
	 * Take the current state of the cluster, and decide.
	 * @param links the other connected instances, each with a value that identifies its
	 * link
	 * @param ready whether this node accepts traffic
	 * @param connecting whether nodes are discovered but not connected
	 * @param now the time now, in nanoseconds
	 */
	void step(Map<NodeName, ?> links, boolean ready, boolean connecting, long now) {
		if (wasPaused(now)) {
			this.listeningSince = now;
			dropTicket();
		}
		this.steppedAt = now;
		this.peers.entrySet().removeIf((peer) -> !peer.getValue().link.equals(links.get(peer.getKey())));
		links.forEach((node, link) -> this.peers.computeIfAbsent(node, (name) -> new Peer(link)));

		if (this.claim.hasTicket() && (!ready || (this.claim.isolated() && isOutranked()))) {
			dropTicket();
		}
		long delay = this.settings.initialDelay().toNanos() * (connecting ? MAX_DELAYS : 1);
		if (!this.claim.hasTicket() && ready && now - this.listeningSince >= delay && isConfirmed()) {
			setTicket(++this.highestTicket, claims().findAny().isEmpty());
		}

		if (!this.claim.hasTicket() || isOutranked() || claims().count() + 1 < this.settings.minimumNodes()) {
			this.leader = false;
		}
		else if (!this.claim.leading() && isConfirmed() && claims().noneMatch((entry) -> entry.getValue().leading())) {
			this.leader = true;
			change(this.claim.ticket(), this.claim.isolated(), true);
		}
	}

	/**
	 * Stop leading, and queue behind the others.
	 */
	void dropTicket() {
		this.leader = false;
		setTicket(0, false);
	}

	/**
	 * This node has finished stepping down, so its successor may start.
	 */
	void released() {
		if (!this.leader) {
			change(this.claim.ticket(), this.claim.isolated(), false);
		}
	}

	/**
	 * Return the calls to make: one to each peer that has not confirmed the current
	 * claim.
	 */
	List<Call> takeCalls() {
		List<Call> calls = new ArrayList<>();
		this.peers.forEach((node, peer) -> {
			if (!peer.calling && !peer.absent && peer.confirmed < this.claim.version()) {
				peer.calling = true;
				calls.add(new Call(node, peer, this.claim));
			}
		});
		return calls;
	}

	/**
	 * A node sent its claim.
	 * @return whether it counts, which it does once the node is among the links
	 */
	boolean received(NodeName node, Claim claim) {
		Peer peer = this.peers.get(node);
		if (peer != null) {
			record(peer, claim);
		}
		return peer != null;
	}

	/**
	 * A peer confirmed a call with its own claim.
	 */
	void confirmed(Call call, Claim claim) {
		call.peer().calling = false;
		call.peer().confirmed = call.claim().version();
		record(call.peer(), claim);
	}

	/**
	 * A call failed.
	 * @param call the call
	 * @param absent whether the node is no candidate; if it becomes one, it calls
	 */
	void failed(Call call, boolean absent) {
		call.peer().calling = false;
		call.peer().absent = absent && call.peer().claim == null;
	}

	private void record(Peer peer, Claim claim) {
		peer.absent = false;
		if (peer.claim == null || claim.version() > peer.claim.version()) {
			peer.claim = claim;
		}
		this.highestTicket = Math.max(this.highestTicket, claim.ticket());
		if (this.claim.isolated() && !claim.hasTicket()) {
			// It will queue behind this node
			change(this.claim.ticket(), false, this.claim.leading());
		}
	}

	private boolean wasPaused(long now) {
		return now - this.steppedAt > this.settings.maxPause().toNanos();
	}

	private boolean isConfirmed() {
		return this.peers.values().stream().allMatch((peer) -> peer.absent || peer.confirmed >= this.ticketVersion);
	}

	private boolean isOutranked() {
		return claims().anyMatch((entry) -> RANK.compare(entry, Map.entry(this.self, this.claim)) < 0);
	}

	private Stream<Map.Entry<NodeName, Claim>> claims() {
		return this.peers.entrySet()
			.stream()
			.flatMap(
					(peer) -> Stream.ofNullable(peer.getValue().claim).map((claim) -> Map.entry(peer.getKey(), claim)));
	}

	private void setTicket(long ticket, boolean isolated) {
		change(ticket, isolated, this.claim.leading());
		this.ticketVersion = this.claim.version();
	}

	private void change(long ticket, boolean isolated, boolean leading) {
		this.claim = new Claim(this.claim.version() + 1, ticket, isolated, leading);
	}

	/**
	 * A call that sends a claim.
	 *
	 * @param node the node to call
	 * @param peer its state on the link that the call uses
	 * @param claim the claim
	 */
	record Call(NodeName node, Peer peer, Claim claim) {
	}

	static final class Peer {

		private final Object link;

		private @Nullable Claim claim;

		/**
		 * The version of this node's claim that it has confirmed.
		 */
		private long confirmed;

		private boolean calling;

		private boolean absent;

		Peer(Object link) {
			this.link = link;
		}

	}

}
