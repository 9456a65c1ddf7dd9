package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.NodeName;
import org.apache.commons.logging.Log;

/**
 * Delays a takeover when the leader's link closes without a leave message, because a
 * proxy or firewall may only have reset the link. The election still sees the old link
 * until the leader links again, refuses a connection, or has done neither in time. Used
 * under the election's lock.
 */
final class LostLeaders {

	/** Covers a redial whose first challenges or SYN are lost. */
	static final Duration TIMEOUT = Duration.ofMillis(1500);

	private final Log logger;

	private final Map<NodeName, Hold> holds = new HashMap<>();

	LostLeaders(Log logger) {
		this.logger = logger;
	}

	/**
	 * Return the links for the election's next step.
	 * @param links the real ones
	 */
	Map<NodeName, ?> addTo(Map<NodeName, ?> links, Election election, ClusterState cluster, long now) {
		for (LinkedInstance leader : election.otherLeaders().linked()) {
			if (links.containsKey(leader.name)) {
				cluster.prepareRefusalCheck(leader.name);
			}
			else if (!this.holds.containsKey(leader.name) && !cluster.isGone(leader.name)) {
				debug("The link to the leader %s has closed; dialling it again", leader.name);
				this.holds.put(leader.name, new Hold(leader.link, now, cluster.awaitRefusal(leader.name, TIMEOUT)));
			}
		}
		this.holds.entrySet().removeIf((hold) -> tryEnd(hold.getKey(), hold.getValue(), links, now));
		if (this.holds.isEmpty()) {
			return links;
		}
		Map<NodeName, Object> all = new HashMap<>(links);
		this.holds.forEach((node, hold) -> all.put(node, hold.link()));
		return all;
	}

	private boolean tryEnd(NodeName node, Hold hold, Map<NodeName, ?> links, long now) {
		if (links.containsKey(node)) {
			debug("%s has linked again", node);
		}
		else if (hold.refused().isDone()) {
			debug("%s refuses connections, or its port is unknown", node);
		}
		else if (now - hold.since() >= TIMEOUT.toNanos()) {
			debug("%s has not linked again in time", node);
		}
		else {
			return false;
		}
		hold.refused().cancel(false);
		return true;
	}

	private void debug(String message, NodeName node) {
		if (this.logger.isDebugEnabled()) {
			this.logger.debug(message.formatted(node));
		}
	}

	boolean isEmpty() {
		return this.holds.isEmpty();
	}

	/**
	 * The election has ended.
	 */
	void clear() {
		this.holds.values().forEach((hold) -> hold.refused().cancel(false));
		this.holds.clear();
	}

	private record Hold(Object link, long since, CompletableFuture<?> refused) {
	}

}
