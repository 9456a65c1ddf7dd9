package io.macula.gossip.service.runtime;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.service.config.GossipSettings;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Compares the environment of each new link with this node's. Used by the thread that
 * reports links.
 */
final class Environments {

	private static final int MAX_REPORTED = 64;

	private final GossipSettings settings;

	private final Log logger;

	/**
	 * The environments of the linked nodes, if this node has none.
	 */
	private final Map<NodeName, String> linked = new HashMap<>();

	/**
	 * The environments that a warning has named.
	 */
	private final Set<String> reported = new HashSet<>();

	Environments(GossipSettings settings, Log logger) {
		this.settings = settings;
		this.logger = logger;
	}

	/**
	 * Check a new link.
	 * @return why it is refused, or {@code null} if it is not
	 */
	synchronized @Nullable String check(NodeLink link) {
		String own = this.settings.environment();
		String other = link.environment();
		if (other == null || other.equals(own)) {
			return null;
		}
		if (own == null) {
			this.linked.put(link.node(), other);
			Set<String> seen = new TreeSet<>(this.linked.values());
			if (seen.size() > 1 && isNew(seen)) {
				this.logger.warn(
						"Cluster '%s': this node is linked with the environments %s, and shares requests, events and jobs with each. Set macula.gossip.environment on this node."
							.formatted(this.settings.cluster(), seen));
			}
			return null;
		}
		String reason = "its macula.gossip.environment is '%s', and this node's is '%s'".formatted(other, own);
		if (isNew(Set.of(other))) {
			this.logger.warn(
					"Cluster '%s': not linking with %s or other nodes like it, because %s. If they belong together, correct that setting. Otherwise give each environment its own macula.gossip.secret."
						.formatted(this.settings.cluster(), link.node(), reason));
		}
		return reason;
	}

	synchronized void unlinked(NodeName node) {
		this.linked.remove(node);
	}

	private boolean isNew(Set<String> environments) {
		return this.reported.size() < MAX_REPORTED && this.reported.addAll(environments);
	}

}
