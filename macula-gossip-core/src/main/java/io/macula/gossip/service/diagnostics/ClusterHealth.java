package io.macula.gossip.service.diagnostics;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.GossipStatus;
import io.macula.gossip.NodeName;
import io.macula.gossip.support.ServiceInternals;
import io.macula.gossip.support.Standalone;

/**
 * The health of one cluster, independent of the Spring Boot version. It is {@code UP}
 * while this node can find other nodes or keep its links to them, {@code OUT_OF_SERVICE}
 * once stopped, and {@code UNKNOWN} before the first start.
 */
public final class ClusterHealth {

	private static final int MAX_MEMBERS = 100;

	private final GossipClusterService service;

	private final int minimumNodes;

	/**
	 * Create a health check.
	 * @param service the service to check
	 * @param minimumNodes the minimum number of other nodes that must be up, 0 or more
	 * @throws GossipConfigurationException if the number is negative
	 */
	public ClusterHealth(GossipClusterService service, int minimumNodes) {
		if (minimumNodes < 0) {
			throw new GossipConfigurationException("health.minimum-nodes",
					minimumNodes + " is not a valid number of nodes.", "Use 0 or more.");
		}
		this.service = service;
		this.minimumNodes = minimumNodes;
	}

	/**
	 * Check the health now.
	 * @return the result
	 */
	public Result check() {
		// A mocked service has neither a status nor a name
		return Optional.ofNullable(this.service.getStatus()).map(this::check).orElseGet(() -> notRunning(false));
	}

	private Result check(GossipStatus status) {
		if (!status.running()) {
			return notRunning(status.lifecycle() == GossipStatus.Lifecycle.STOPPED);
		}
		List<NodeName> members = List.copyOf(this.service.getConnected());
		int connected = members.size();
		List<String> problems = new ArrayList<>(status.problems());
		boolean standalone = Standalone.isActive(this.service);
		if (!standalone && connected < this.minimumNodes) {
			problems.add("%d other nodes are up, but macula.gossip.health.minimum-nodes requires %d."
				.formatted(connected, this.minimumNodes));
		}
		Map<String, Object> details = new LinkedHashMap<>();
		details.put("cluster", this.service.getCluster());
		details.put("connected", connected);
		details.put("members", members.stream().map(NodeName::value).sorted().limit(MAX_MEMBERS).toList());
		if (standalone) {
			details.put("standalone", true);
		}
		if (!problems.isEmpty()) {
			details.put("problems", problems);
		}
		boolean up = problems.isEmpty() || (connected >= this.minimumNodes && isCoveredByPeers(status))
				|| (connected >= Math.max(1, this.minimumNodes) && staysConnected(status));
		return new Result(up ? "UP" : "DOWN", details);
	}

	/**
	 * Return whether the only problems are interfaces that cannot send multicast, of
	 * which each is one problem, and peers take its place.
	 */
	private boolean isCoveredByPeers(GossipStatus status) {
		long failing = status.interfaces().stream().filter((used) -> used.lastError() != null).count();
		return status.problems().size() == failing && ServiceInternals.of(this.service).hasPeers();
	}

	/**
	 * A fault that all instances share, such as a firewall rule, must not make a load
	 * balancer drop them all. Without links or peers, multicast is the only connection.
	 */
	private boolean staysConnected(GossipStatus status) {
		return (status.connectionMode() == ConnectionMode.DISTRIBUTION || !status.peers().isEmpty())
				&& ServiceInternals.of(this.service).canKeepLinks();
	}

	private Result notRunning(boolean stopped) {
		Map<String, Object> details = new LinkedHashMap<>();
		details.put("reason", stopped ? "The service was stopped. Call start() to rejoin the cluster."
				: "The service was not started: macula.gossip.auto-startup is false, or the application is still starting.");
		Optional.ofNullable(this.service.getCluster()).ifPresent((name) -> details.put("cluster", name));
		return new Result(stopped ? "OUT_OF_SERVICE" : "UNKNOWN", details);
	}

	/**
	 * The result of a check.
	 *
	 * @param status the code of Spring Boot's health status
	 * @param details the details, in display order
	 */
	public record Result(String status, Map<String, Object> details) {

	}

}
