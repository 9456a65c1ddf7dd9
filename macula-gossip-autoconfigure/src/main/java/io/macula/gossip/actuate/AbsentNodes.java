package io.macula.gossip.actuate;

import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.GossipRefusal;
import io.macula.gossip.MaskedMetadata;
import io.macula.gossip.NodeName;
import io.macula.gossip.support.DepartedNode;
import io.macula.gossip.support.ServiceInternals;

/**
 * Describes for the dashboard the nodes that are not up: the members, the recent
 * departures and the refused senders. Thread-safe.
 */
final class AbsentNodes {

	private static final Duration LOOK_BACK = Duration.ofHours(1);

	/**
	 * Forged announcements can fill the table, and each explanation reads the status.
	 */
	private static final int MAX_LISTED = 300;

	/**
	 * Masking is most of a request's cost, and a departure is listed for an hour. An
	 * entry ends when the service forgets its node.
	 */
	private final Map<GossipNode, Map<String, String>> masked = Collections.synchronizedMap(new WeakHashMap<>());

	Map<String, Object> describe(GossipClusterService service) {
		Map<Boolean, List<DepartedNode>> absent = find(service).stream()
			.sorted(Comparator.comparing(DepartedNode::at).reversed())
			.collect(Collectors
				.partitioningBy((each) -> ServiceInternals.of(service).departureOf(each.node().name()).isOrderly()));
		List<DepartedNode> missing = absent.getOrDefault(false, List.of());
		List<DepartedNode> left = absent.getOrDefault(true, List.of());
		// A node that cannot link is heard again and again, so an order by time would
		// keep changing
		List<DepartedNode> listed = missing.stream()
			.limit(MAX_LISTED)
			.sorted(Comparator.comparing((each) -> each.node().name()))
			.toList();
		return Map.of("missingCount", missing.size(), "missing",
				describe(listed, (each) -> String.join(" ", service.explain(each.node().name()))), "leftCount",
				left.size(), "left", describe(left, (each) -> "Left at " + each.at() + "."), "refused",
				refusals(service)
					.map((refusal) -> Map.of("node", refusal.source().getHostAddress(), "why", describe(refusal)))
					.toList(),
				"lookBack", LOOK_BACK.toMillis());
	}

	/**
	 * Explain an address, by which the page lists a refused sender.
	 * @return a line for each current refusal, and then one for each node there
	 */
	static List<String> explain(GossipClusterService service, InetAddress address, NodeName unknown) {
		String host = address.getHostAddress();
		List<String> nodes = Stream
			.of(service.getTrustedNodes().stream(), service.getNodes().stream(),
					find(service).stream().map(DepartedNode::node))
			.flatMap(Function.identity())
			.filter((node) -> node.address().equals(address))
			.map(GossipNode::name)
			.distinct()
			.sorted()
			.limit(MAX_LISTED)
			.map((name) -> name + ": " + String.join(" ", service.explain(name)))
			.toList();
		if (nodes.isEmpty()) {
			return List.of(host + ": " + String.join(" ", service.explain(unknown)));
		}
		return Stream
			.concat(refusals(service).filter((refusal) -> refusal.source().equals(address))
				.map((refusal) -> host + ": " + describe(refusal)), nodes.stream())
			.toList();
	}

	private static String describe(GossipRefusal refusal) {
		return "Its datagrams are refused, last at %s: %s".formatted(refusal.lastAt(), refusal.explanation());
	}

	private static Collection<DepartedNode> find(GossipClusterService service) {
		Map<NodeName, DepartedNode> absent = new HashMap<>();
		Instant oldest = Instant.now().minus(LOOK_BACK);
		for (DepartedNode each : ServiceInternals.of(service).departures()) {
			if (each.at().isAfter(oldest)) {
				absent.put(each.node().name(), each);
			}
		}
		for (GossipNode node : service.getNodes()) {
			if (node.isConnected()) {
				absent.remove(node.name());
			}
			else {
				absent.putIfAbsent(node.name(), new DepartedNode(node, node.lastHeardAt(), 0));
			}
		}
		return absent.values();
	}

	private static Stream<GossipRefusal> refusals(GossipClusterService service) {
		return service.getStatus().refusals().stream().filter(ServiceInternals.of(service)::isCurrent);
	}

	private List<Map<String, Object>> describe(List<DepartedNode> nodes, Function<DepartedNode, String> why) {
		return nodes.stream()
			.limit(MAX_LISTED)
			.map((each) -> Map.<String, Object>of("node", each.node().name().value(), "application",
					Objects.toString(each.node().application(), ""), "metadata",
					this.masked.computeIfAbsent(each.node(), (node) -> MaskedMetadata.of(node.metadata())),
					"omittedEntries", each.omittedEntries(), "why", why.apply(each)))
			.toList();
	}

}
