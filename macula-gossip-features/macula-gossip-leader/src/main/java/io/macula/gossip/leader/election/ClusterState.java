package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * What the election reads of the cluster. No method blocks on the network.
 */
public interface ClusterState {

	/**
	 * Return the state whose change needs a decision.
	 */
	Inputs read();

	/**
	 * Return whether another node is up.
	 */
	boolean isConnected(NodeName node);

	/**
	 * Return this node's environment, or an empty string.
	 */
	String environment();

	/**
	 * Return whether the node neither runs nor will start by itself, as in a test.
	 */
	boolean isOff();

	/**
	 * Return whether this node can link with the others. If not, it would lead beside
	 * them.
	 */
	boolean canLink();

	/**
	 * Return whether nodes are discovered but not connected.
	 */
	boolean isConnecting();

	/**
	 * Return whether this node has yet to find the cluster.
	 */
	boolean isJoining();

	/**
	 * Return whether a node is down after its leave message.
	 */
	boolean hasLeft(NodeName node);

	/**
	 * Return whether a node is down because it has left or fallen silent, and so has not
	 * closed the link on this one.
	 */
	boolean isGone(NodeName node);

	/**
	 * Prepare {@link #awaitRefusal} while a node is linked.
	 */
	void prepareRefusalCheck(NodeName node);

	/**
	 * Check whether a node whose link has closed refuses connections. If it does, a
	 * decision follows.
	 * @return completes if it does, and at once if its port is unknown; cancel it to end
	 * the check
	 */
	CompletableFuture<?> awaitRefusal(NodeName node, Duration timeout);

	/**
	 * Return whether peers or peer sources are configured.
	 */
	boolean hasPeers();

	/**
	 * Return whether no health check has taken this instance out of rotation.
	 */
	boolean isHealthy();

	/**
	 * Return whether this node is ready, or has ever been.
	 */
	boolean hasBeenReady();

	/**
	 * The state whose change needs a decision.
	 *
	 * @param self this node, or {@code null} if it takes no part
	 * @param nodes the trusted nodes, including this one
	 * @param ready whether this node accepts traffic and can link
	 */
	record Inputs(@Nullable NodeName self, List<GossipNode> nodes, boolean ready) {

		/**
		 * The inputs of a node that takes no part, such as one that is not running.
		 */
		public static final Inputs NONE = new Inputs(null, List.of(), false);

		public Inputs {
			// An application's own service may change its list in place
			nodes = List.copyOf(nodes);
		}

	}

}
