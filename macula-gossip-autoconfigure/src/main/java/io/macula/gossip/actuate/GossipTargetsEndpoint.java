package io.macula.gossip.actuate;

import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.MaskedMetadata;
import io.macula.gossip.routing.NodeAddresses;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;

/**
 * {@link WebEndpoint} that lists the trusted nodes for Prometheus's
 * {@code http_sd_configs}.
 */
@WebEndpoint(id = "gossiptargets")
public class GossipTargetsEndpoint {

	private static final Log logger = LogFactory.getLog(GossipTargetsEndpoint.class);

	private static final String PREFIX = "__meta_gossip_";

	private final List<GossipClusterService> services;

	private volatile Set<String> problems = Set.of();

	public GossipTargetsEndpoint(Collection<GossipClusterService> services) {
		this.services = List.copyOf(services);
	}

	@ReadOperation(produces = "application/json")
	public List<TargetDescriptor> targets() {
		List<TargetDescriptor> targets = new ArrayList<>();
		Set<String> problems = new HashSet<>();
		for (GossipClusterService service : this.services) {
			for (GossipNode node : service.getTrustedNodes()) {
				try {
					URI uri = NodeAddresses.metrics(node);
					if (uri != null) {
						targets.add(new TargetDescriptor(List.of(uri.getAuthority()), labels(service, node, uri)));
					}
				}
				catch (IllegalArgumentException ex) {
					problems
						.add("Leaving %s out of the Prometheus targets: %s.".formatted(node.name(), ex.getMessage()));
				}
			}
		}
		problems.stream().filter((problem) -> !this.problems.contains(problem)).forEach(logger::warn);
		this.problems = problems;
		return new ListBody<>(targets);
	}

	private static Map<String, String> labels(GossipClusterService service, GossipNode node, URI uri) {
		Map<String, String> labels = new TreeMap<>(
				Map.of("__scheme__", uri.getScheme(), "__metrics_path__", uri.getPath(), PREFIX + "cluster",
						service.getCluster(), PREFIX + "node", node.name().value(), PREFIX + "application",
						Objects.toString(node.application(), ""), PREFIX + "ready", String.valueOf(node.isReady())));
		// Prometheus rejects the whole response for one invalid label name
		MaskedMetadata.of(node.metadata())
			.forEach((key, value) -> labels.putIfAbsent(PREFIX + "metadata_" + key.replaceAll("\\W", "_"), value));
		return labels;
	}

	/**
	 * Description of one node.
	 *
	 * @param targets its host and port
	 * @param labels its labels
	 */
	public record TargetDescriptor(List<String> targets, Map<String, String> labels) implements OperationResponseBody {
	}

}
