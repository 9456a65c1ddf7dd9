package io.macula.gossip.broadcast.receive;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.channel.ChannelPolicy;
import io.macula.gossip.feature.Audience;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.support.Departure;
import org.jspecify.annotations.Nullable;

/**
 * Reports the items that a node may have sent after its link was lost. If the same
 * process returns, its numbers show the gap. A replacement has new numbers, so this class
 * remembers the nodes that went down without a leave message, and reports one when
 * another instance of its application connects. Thread-safe.
 */
final class LostSenders {

	private static final int MAX_LOST = 1024;

	private static final Duration REFUSAL_TIMEOUT = Duration.ofSeconds(1);

	private final FeatureNode cluster;

	private final boolean onlyInstances;

	private final boolean reportsDisconnects;

	private final Consumer<NodeName> report;

	private final Map<NodeName, Connected> connected = new HashMap<>();

	private final Map<NodeName, NodeDownEvent> lost = new LinkedHashMap<>();

	/**
	 * Create an empty list.
	 * @param report takes a node whose last items may be lost
	 */
	LostSenders(FeatureNode cluster, ChannelPolicy policy, Consumer<NodeName> report) {
		this.cluster = cluster;
		this.onlyInstances = policy.has(ChannelPolicy.Option.COUNTS_EARLIER_ITEMS);
		this.reportsDisconnects = policy.has(ChannelPolicy.Option.REPORTS_DISCONNECTS);
		this.report = report;
	}

	/**
	 * A node is up, or has published metadata, which can name its application.
	 */
	synchronized void up(GossipNode node) {
		Audience application = Audience.of(node.application());
		boolean beam = this.cluster.isBeamNode(node.name());
		Connected before = this.connected.put(node.name(), new Connected(application, beam, node.connectedAt()));
		if (before != null && before.application().equals(application)) {
			return;
		}
		if (this.reportsDisconnects && !beam && isInstance(node)) {
			this.cluster.prepareRefusalCheck(node.name());
		}
		NodeDownEvent own = this.lost.remove(node.name());
		if (own != null && this.cluster.departureOf(own).restarted()) {
			this.report.accept(node.name());
		}
		for (NodeDownEvent down : List.copyOf(this.lost.values())) {
			if (application.includes(down.getNode().application())) {
				this.lost.remove(down.getNode().name());
				this.report.accept(down.getNode().name());
			}
		}
	}

	synchronized void down(NodeDownEvent down) {
		GossipNode node = down.getNode();
		Connected before = this.connected.remove(node.name());
		if (!mayHaveSent(down, before != null && before.beam())) {
			return;
		}
		this.lost.put(node.name(), down);
		if (this.lost.size() > MAX_LOST) {
			this.lost.remove(this.lost.keySet().iterator().next());
		}
		if (hasSuccessor(node)) {
			this.report.accept(node.name());
		}
		if (this.reportsDisconnects && down.getReason() == NodeDownReason.LINK_CLOSED) {
			this.cluster.awaitRefusal(node.name(), REFUSAL_TIMEOUT).thenRun(() -> ended(down));
		}
	}

	/**
	 * The process has ended with its link, so the report of that covers all that it sent.
	 */
	private synchronized void ended(NodeDownEvent down) {
		this.lost.remove(down.getNode().name(), down);
	}

	/**
	 * A closed link is usually a crash, but a proxy or a pause of this node closes it
	 * too. A BEAM node's normal stop looks the same.
	 */
	private boolean mayHaveSent(NodeDownEvent down, boolean beam) {
		Departure departure = this.cluster.departureOf(down);
		if (down.isGraceful() || down.getReason() == NodeDownReason.STOPPED || departure.isOrderly()
				|| departure.trust() != Departure.Trust.TRUSTED) {
			return false;
		}
		return (down.getReason() == NodeDownReason.LINK_CLOSED) ? !beam && isInstance(down.getNode())
				: !this.onlyInstances || isInstance(down.getNode());
	}

	private boolean isInstance(GossipNode node) {
		return this.cluster.service()
			.getTrustedNodes()
			.stream()
			.anyMatch((self) -> self.name().equals(this.cluster.service().getNodeName())
					&& Audience.of(self.application()).includes(node.application()));
	}

	/**
	 * After a short partition, the successor can connect before the loss is detected.
	 */
	private boolean hasSuccessor(GossipNode lost) {
		return this.connected.values().stream().anyMatch((node) -> {
			Instant since = node.since();
			return node.application().includes(lost.application()) && since != null
					&& since.isAfter(lost.lastHeardAt());
		});
	}

	private record Connected(Audience application, boolean beam, @Nullable Instant since) {
	}

}
