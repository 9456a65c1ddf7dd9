package io.macula.gossip.beam;

import java.util.concurrent.TimeUnit;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipStatus;
import io.macula.gossip.support.ServiceInternals;

/**
 * The time in which this node has yet to start, or may not have linked with the BEAM
 * nodes.
 */
final class StartUp {

	static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	private StartUp() {
	}

	static boolean isInProgress(GossipClusterService cluster) {
		// In this order, because the node may start in between
		return (cluster.isAutoStartup() && !cluster.isRunning()
				&& cluster.getStatus().lifecycle() == GossipStatus.Lifecycle.NOT_STARTED)
				|| ServiceInternals.of(cluster).isFindingNodes();
	}

}
