package io.macula.gossip.beam;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.etf.Term;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.feature.JoinProgress;

/**
 * Sends broadcasts to the members of a PubSub's group. Until this node has had time to
 * find them, it also holds the broadcasts for those that appear. Thread-safe.
 */
final class BroadcastSender {

	private static final int MAX_HELD_BYTES = 8 * 1024 * 1024;

	/**
	 * How long a new node has to report its groups. One without the scope never does.
	 */
	private static final Duration GROUPS_TIMEOUT = Duration.ofSeconds(1);

	private final FeatureNode cluster;

	private final PgScope scope;

	private final String group;

	private final Statistics statistics;

	private final List<EncodedTerm> held = new ArrayList<>();

	/** The members that have been sent all that is held. */
	private final Set<NodeName> served = new HashSet<>();

	/** The nodes that have linked while messages were held, until joining ended. */
	private final Map<NodeName, Long> foundAt = new HashMap<>();

	/**
	 * Whether joining has ended since messages were first held. A node that links later
	 * is not waited for.
	 */
	private boolean joined;

	private boolean servedElixir;

	private long heldBytes;

	private long notHeld;

	BroadcastSender(FeatureNode cluster, PgScope scope, String group, Statistics statistics) {
		this.cluster = cluster;
		this.scope = scope;
		this.group = group;
		this.statistics = statistics;
	}

	/**
	 * Send a message, and return the nodes that it was queued for.
	 */
	List<NodeName> send(Term message) {
		synchronized (this) {
			boolean starting = isStarting();
			noteFoundNodes(starting);
			if (isFindingMembers(starting)) {
				List<NodeName> queued = sendTo(catchUp(), message);
				hold(message);
				return queued;
			}
			update();
		}
		List<NodeName> members = members();
		if (this.cluster.service().isRunning() && members.stream().noneMatch(this.scope::isBeamNode)) {
			reachedNoElixirNode(1);
		}
		else if (!this.cluster.service().isRunning() && this.cluster.service().isAutoStartup()) {
			dropped(1, "this node has left the cluster. Broadcast only before shutdown.");
		}
		return sendTo(members, message);
	}

	List<NodeName> sendWithoutHolding(Term message) {
		return sendTo(members(), message);
	}

	private void hold(Term message) {
		EncodedTerm encoded = EncodedTerm.of(message);
		this.heldBytes += encoded.size();
		if (this.heldBytes <= MAX_HELD_BYTES) {
			this.held.add(encoded);
		}
		else {
			this.notHeld++;
		}
	}

	/**
	 * Send the held messages to new members, and release them once start-up is over.
	 */
	synchronized void update() {
		if (isHolding()) {
			boolean starting = isStarting();
			noteFoundNodes(starting);
			boolean finding = isFindingMembers(starting);
			catchUp();
			if (!finding) {
				release();
			}
		}
	}

	private boolean isStarting() {
		return new JoinProgress(this.cluster).isStarting();
	}

	/**
	 * Note when each node has linked, for the last time once joining has ended.
	 * @param starting the answer from before the nodes are read
	 */
	private void noteFoundNodes(boolean starting) {
		if (isHolding() && !this.joined) {
			long now = System.nanoTime();
			this.scope.otherNodes().forEach((node) -> this.foundAt.putIfAbsent(node, now));
			this.joined = !starting;
		}
	}

	private boolean isFindingMembers(boolean starting) {
		return starting || (isHolding() && awaitsGroups());
	}

	/**
	 * A late link ends joining one round trip before its node has reported its groups.
	 */
	private synchronized boolean awaitsGroups() {
		return this.cluster.service().isRunning() && this.foundAt.entrySet()
			.stream()
			.anyMatch((found) -> System.nanoTime() - found.getValue() < GROUPS_TIMEOUT.toNanos()
					&& !this.scope.hasReportedGroups(found.getKey()));
	}

	private List<NodeName> catchUp() {
		List<NodeName> members = members();
		for (NodeName member : members) {
			if (this.served.add(member)) {
				this.servedElixir |= this.scope.isBeamNode(member);
				this.held.forEach((message) -> sendHeld(member, message));
				dropped(this.notHeld,
						"over 8 MiB were sent while this node was joining. Broadcast in bulk only after a NodeUpEvent.");
			}
		}
		return members;
	}

	private void sendHeld(NodeName member, EncodedTerm message) {
		try {
			sendTo(List.of(member), message.decode());
		}
		catch (IllegalArgumentException ex) {
			dropped(1, "one that was held cannot be sent: " + ex.getMessage());
		}
	}

	/**
	 * Wait for the rest of start-up if messages are held, because the node is about to
	 * leave.
	 */
	void flush() {
		new JoinProgress(this.cluster).awaitBeforeLeaving(() -> !isHolding());
		update();
		JoinProgress.await(() -> !awaitsGroups());
		update();
		release();
	}

	private synchronized boolean isHolding() {
		return this.heldBytes > 0;
	}

	private synchronized void release() {
		if (!this.servedElixir) {
			reachedNoElixirNode(this.held.size() + this.notHeld);
		}
		this.held.clear();
		this.served.clear();
		this.foundAt.clear();
		this.joined = false;
		this.servedElixir = false;
		this.heldBytes = 0;
		this.notHeld = 0;
	}

	private List<NodeName> members() {
		return this.scope.otherNodes()
			.stream()
			.filter((node) -> this.scope.groupsOf(node).contains(this.group))
			.toList();
	}

	private List<NodeName> sendTo(List<NodeName> members, Term message) {
		List<NodeName> queued = new ArrayList<>();
		for (NodeName node : members) {
			if (this.cluster.service().getMessenger().send(node, this.group, message)) {
				queued.add(node);
			}
			else {
				this.statistics.discarded(Statistics.Result.UNREACHABLE, node.value(),
						"Dropping Phoenix broadcasts to %s, because its link is closed or its send queue is full."
							.formatted(node));
			}
		}
		return List.copyOf(queued);
	}

	private void reachedNoElixirNode(long count) {
		dropped(count, "no linked Elixir node runs the PubSub. The meter macula.gossip.broadcasts counts them.");
	}

	private void dropped(long count, String reason) {
		if (count > 0 && !this.cluster.isStandalone()) {
			this.statistics.count(Statistics.Result.UNREACHABLE, count);
			this.statistics.warn("dropped", reason, "Dropping Phoenix broadcasts, because " + reason);
		}
	}

}
