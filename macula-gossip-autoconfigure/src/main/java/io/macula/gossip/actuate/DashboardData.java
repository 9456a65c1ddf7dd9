package io.macula.gossip.actuate;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.GossipStatus;
import io.macula.gossip.MaskedMetadata;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.feature.WarningSource;
import io.macula.gossip.routing.Rotation;
import io.macula.gossip.support.Standalone;
import org.jspecify.annotations.Nullable;

/**
 * Collects what the dashboard shows. The result consists of maps and lists, so the
 * application's JSON naming strategy does not change it. Thread-safe.
 */
final class DashboardData {

	/**
	 * A node that is slower is shown without its facts.
	 */
	private static final Duration CALL_TIMEOUT = Duration.ofSeconds(1);

	private final Function<GossipClusterService, InstanceFacts> local;

	private final WarningSource warnings;

	private final AbsentNodes absent = new AbsentNodes();

	DashboardData(Function<GossipClusterService, InstanceFacts> local, WarningSource warnings) {
		this.warnings = warnings;
		this.local = local;
	}

	Map<String, Object> describe(List<GossipClusterService> services) {
		return Map.of("clusters", services.stream().map(this::describe).toList());
	}

	private Map<String, Object> describe(GossipClusterService service) {
		Map<String, Object> cluster = new HashMap<>(this.absent.describe(service));
		cluster.putAll(Map.of("name", service.getCluster(), "node", Objects.toString(service.getNodeName(), ""),
				"instances", instances(service, service.getNodes().stream().filter(GossipNode::isConnected).toList()),
				"now", System.currentTimeMillis(), "problems", problems(service, service.getStatus()), "standalone",
				Standalone.isActive(service)));
		return cluster;
	}

	private List<Map<String, Object>> instances(GossipClusterService service, List<GossipNode> connected) {
		List<GossipNode> trusted = service.getTrustedNodes();
		Set<NodeName> trustedNames = trusted.stream().map(GossipNode::name).collect(Collectors.toSet());
		List<CompletableFuture<Map<String, Object>>> rows = new ArrayList<>();
		trusted.stream()
			.filter((node) -> node.name().equals(service.getNodeName()))
			.forEach((self) -> rows
				.add(CompletableFuture.completedFuture(row(self, true, "", this.local.apply(service)))));
		boolean linked = service.getStatus().connectionMode() == ConnectionMode.DISTRIBUTION;
		for (GossipNode node : connected) {
			String link = service.isEncrypted(node.name()) ? "encrypted" : (linked ? "in clear" : "");
			boolean asked = trustedNames.contains(node.name());
			rows.add(!asked ? CompletableFuture.completedFuture(row(node, false, link, null))
					: service.getMessenger()
						.call(node.name(), InstanceFacts.PROCESS, null, CALL_TIMEOUT)
						.handle((facts, failure) -> row(node, true, link, InstanceFacts.read(facts))));
		}
		return rows.stream().map(CompletableFuture::join).toList();
	}

	private static Map<String, Object> row(GossipNode node, boolean trusted, String link,
			@Nullable InstanceFacts facts) {
		Map<String, String> metadata = MaskedMetadata.of(node.metadata());
		Instant connectedAt = Objects.requireNonNullElseGet(node.connectedAt(), Instant::now);
		Map<String, Object> row = new HashMap<>(
				Map.of("node", node.name().value(), "application", Objects.toString(node.application(), ""), "state",
						state(node, trusted), "address", node.address().getHostAddress(), "version",
						metadata.getOrDefault("version", (facts != null) ? facts.version() : ""), "leader",
						facts != null && facts.leader(), "uptime",
						(facts != null) ? facts.uptime() : Duration.between(connectedAt, Instant.now()).toMillis(),
						"uptimeKnown", facts != null, "metadata", metadata, "link", link));
		row.put("masked", MaskedMetadata.reasons(node.metadata()));
		row.put("starter", (facts != null) ? facts.starter() : "");
		return row;
	}

	private static String state(GossipNode node, boolean trusted) {
		if (node.state() == NodeState.SUSPECTED) {
			return "suspected";
		}
		if (!trusted) {
			return "not trusted";
		}
		if (!node.isReady()) {
			return "not ready";
		}
		return Rotation.isOut(node.metadata()) ? "out of rotation" : "ready";
	}

	private List<String> problems(GossipClusterService service, GossipStatus status) {
		List<String> problems = new ArrayList<>(status.problems());
		if (!status.running()) {
			problems.add("This node is not running.");
		}
		if (status.open()) {
			problems.add(
					"The cluster is open: any host on the network can join. Set macula.gossip.secret on every node, and do not accept the cookie 'macula'.");
		}
		status.peers()
			.stream()
			.filter((peer) -> peer.lastError() != null)
			.forEach((peer) -> problems
				.add("Announcing to the peer '%s' fails: %s.".formatted(peer.name(), peer.lastError())));
		problems.addAll(this.warnings.warnings(service));
		return problems;
	}

}
