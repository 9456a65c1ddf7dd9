package io.macula.gossip.broadcast.receive;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;

import org.springframework.util.function.SingletonSupplier;

/**
 * Decides whether the sender of a message is one of the cluster's trusted nodes.
 * Thread-safe.
 */
public final class SenderTrust {

	/**
	 * A node's first message can arrive before the node is listed.
	 */
	private static final Duration LISTING_TIMEOUT = Duration.ofSeconds(1);

	private final GossipClusterService cluster;

	private final Supplier<Boolean> open;

	public SenderTrust(GossipClusterService cluster) {
		this.cluster = cluster;
		this.open = SingletonSupplier.of(() -> cluster.getStatus().open());
	}

	public boolean isOpenCluster() {
		return this.open.get();
	}

	public boolean includes(NodeName sender) {
		// With a key, the message came over an authenticated link, even if that has
		// closed since
		if (!isOpenCluster()) {
			return true;
		}
		long deadline = System.nanoTime() + LISTING_TIMEOUT.toNanos();
		while (!includesNow(sender)) {
			if (!isConnecting(sender) || System.nanoTime() - deadline >= 0) {
				return false;
			}
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
		}
		return true;
	}

	/**
	 * Return whether a sender is trusted, without waiting for it to be listed.
	 */
	public boolean includesNow(NodeName sender) {
		return !isOpenCluster()
				|| this.cluster.getTrustedNodes().stream().anyMatch((node) -> node.name().equals(sender));
	}

	private boolean isConnecting(NodeName sender) {
		return this.cluster.getNode(sender)
			.map(GossipNode::connectedAt)
			.map((since) -> since.plus(LISTING_TIMEOUT).isAfter(Instant.now()))
			.orElse(true);
	}

}
