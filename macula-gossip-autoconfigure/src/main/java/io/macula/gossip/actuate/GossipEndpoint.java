package io.macula.gossip.actuate;

import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipInterface;
import io.macula.gossip.GossipNode;
import io.macula.gossip.GossipPeer;
import io.macula.gossip.GossipRefusal;
import io.macula.gossip.GossipStatus;
import io.macula.gossip.MaskedMetadata;
import io.macula.gossip.NodeName;
import io.macula.gossip.feature.CacheCoverage;
import io.macula.gossip.support.Standalone;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;

/**
 * {@link Endpoint} that exposes the clusters and their members. Times are ISO 8601 text,
 * because the mapper that JMX falls back to on Spring Boot 3.5 cannot write an
 * {@code Instant}.
 */
@Endpoint(id = "gossip")
public class GossipEndpoint {

	private final Map<String, GossipClusterService> services = new LinkedHashMap<>();

	private final Function<GossipClusterService, Optional<NodeName>> leaders;

	private final Function<GossipClusterService, List<CacheCoverage>> caches;

	private final Function<GossipClusterService, List<String>> warnings;

	/**
	 * Create an endpoint.
	 * @param services the clusters
	 * @param leaders returns this application's leader in a cluster
	 * @param caches returns the caches whose evictions travel in a cluster
	 * @param warnings returns what the features cannot cover
	 * @throws IllegalArgumentException if two services have the same cluster name
	 */
	public GossipEndpoint(Collection<GossipClusterService> services,
			Function<GossipClusterService, Optional<NodeName>> leaders,
			Function<GossipClusterService, List<CacheCoverage>> caches,
			Function<GossipClusterService, List<String>> warnings) {
		this.warnings = warnings;
		this.leaders = leaders;
		this.caches = caches;
		for (GossipClusterService service : services) {
			if (this.services.put(service.getCluster(), service) != null) {
				throw new IllegalArgumentException(
						"Two clusters are named '%s': give each GossipClusterBuilder its own cluster(name)"
							.formatted(service.getCluster()));
			}
		}
	}

	/**
	 * Describe all clusters.
	 * @return the clusters by name
	 */
	@ReadOperation
	public GossipDescriptor gossip() {
		Map<String, ClusterDescriptor> clusters = new LinkedHashMap<>();
		this.services.forEach((name, service) -> clusters.put(name, describe(service)));
		return new GossipDescriptor(clusters);
	}

	/**
	 * Describe one cluster.
	 * @param cluster name of the cluster
	 * @return the cluster, or {@code null} if there is no cluster with that name
	 */
	@ReadOperation
	public @Nullable ClusterDescriptor cluster(@Selector String cluster) {
		GossipClusterService service = this.services.get(cluster);
		return (service != null) ? describe(service) : null;
	}

	private ClusterDescriptor describe(GossipClusterService service) {
		return ClusterDescriptor.of(service, this.leaders.apply(service).map(NodeName::value).orElse(null),
				this.caches.apply(service), this.warnings.apply(service));
	}

	/**
	 * Describe one node, known or unknown, and explain why it is or is not connected.
	 * @param cluster name of the cluster
	 * @param node name of the node
	 * @return the node, or {@code null} if there is no cluster with that name or the node
	 * name is invalid
	 */
	@ReadOperation
	public @Nullable NodeDescriptor node(@Selector String cluster, @Selector String node) {
		GossipClusterService service = this.services.get(cluster);
		return (service != null && NodeName.isValid(node)) ? NodeDescriptor.of(service, NodeName.of(node)) : null;
	}

	/**
	 * Announce this node immediately in every running cluster.
	 * @return the clusters in which the node was announced
	 */
	@WriteOperation
	public AnnouncedDescriptor announce() {
		List<GossipClusterService> running = this.services.values()
			.stream()
			.filter(GossipClusterService::isRunning)
			.toList();
		running.forEach(GossipClusterService::broadcastNow);
		return new AnnouncedDescriptor(running.stream().map(GossipClusterService::getCluster).toList());
	}

	private static String lowerCase(Enum<?> value) {
		return value.name().toLowerCase(Locale.ROOT);
	}

	private static String describe(InetSocketAddress group) {
		String address = group.getAddress().getHostAddress();
		return ((group.getAddress() instanceof Inet6Address) ? "[" + address + "]" : address) + ":" + group.getPort();
	}

	/**
	 * Description of all clusters.
	 *
	 * @param clusters the clusters by name
	 */
	public record GossipDescriptor(Map<String, ClusterDescriptor> clusters) implements OperationResponseBody {

	}

	/**
	 * Description of the clusters in which the local node was announced.
	 *
	 * @param announced names of the clusters
	 */
	public record AnnouncedDescriptor(List<String> announced) implements OperationResponseBody {

	}

	/**
	 * Description of a cluster.
	 *
	 * @param node name of the local node; {@code null} before the first start
	 * @param group multicast group and port
	 * @param protocol format of the announcements
	 * @param connectionMode how nodes are determined to be connected
	 * @param running whether the service is running
	 * @param lifecycle {@code running}, {@code stopped} or {@code not_started}
	 * @param authenticated whether a secret signs the announcements
	 * @param open whether a node can join without a private secret or cookie
	 * @param interfaces the interfaces in use
	 * @param peers hosts that receive announcements by unicast
	 * @param refused rejected datagrams, grouped by host and reason, most recent last
	 * @param problems problems that prevent the local node from receiving or sending
	 * announcements
	 * @param members the other nodes
	 * @param ready whether the local node reports that it accepts traffic
	 * @param learnedPeers members that other nodes reported, and that are reached by
	 * unicast
	 * @param leader node name of this application's leader; {@code null} if there is none
	 * @param caches the application's caches, if cache eviction is enabled
	 * @param warnings what the features cannot cover, and the fixes; they do not affect
	 * health
	 * @param standalone whether the node is a cluster of one by choice
	 */
	public record ClusterDescriptor(@Nullable String node, String group, String protocol, String connectionMode,
			boolean running, String lifecycle, boolean authenticated, boolean open,
			List<InterfaceDescriptor> interfaces, List<PeerDescriptor> peers, List<RefusalDescriptor> refused,
			List<String> problems, List<MemberDescriptor> members, boolean ready, List<PeerDescriptor> learnedPeers,
			@Nullable String leader, List<CacheDescriptor> caches, List<String> warnings,
			boolean standalone) implements OperationResponseBody {

		static ClusterDescriptor of(GossipClusterService service, @Nullable String leader, List<CacheCoverage> caches,
				List<String> warnings) {
			GossipStatus status = service.getStatus();
			NodeName node = service.getNodeName();
			return new ClusterDescriptor((node != null) ? node.value() : null, describe(status.group()),
					lowerCase(status.protocol()), lowerCase(status.connectionMode()), status.running(),
					lowerCase(status.lifecycle()), status.authenticated(), status.open(),
					status.interfaces().stream().map(InterfaceDescriptor::of).toList(),
					status.peers().stream().map(PeerDescriptor::of).toList(),
					status.refusals().stream().map(RefusalDescriptor::of).toList(), status.problems(),
					service.getNodes().stream().map((member) -> MemberDescriptor.of(service, member)).toList(),
					service.isReady(), service.getLearnedPeers().stream().map(PeerDescriptor::of).toList(), leader,
					caches.stream().map(CacheDescriptor::of).toList(), warnings, Standalone.isActive(service));
		}

	}

	/**
	 * Description of a cache.
	 *
	 * @param name name of the cache
	 * @param manager bean name of its manager; {@code null} if a resolver or Hibernate
	 * provided it
	 * @param covered whether evictions from other instances reach it
	 * @param reason why they do not; {@code null} if they do
	 */
	public record CacheDescriptor(String name, @Nullable String manager, boolean covered, @Nullable String reason) {

		static CacheDescriptor of(CacheCoverage cache) {
			return new CacheDescriptor(cache.name(), cache.manager(), cache.skipped() == null, cache.skipped());
		}

	}

	/**
	 * Description of a known or unknown node.
	 *
	 * @param node name of the node
	 * @param explanation why the node is or is not connected
	 * @param member details of the node; {@code null} if it is unknown
	 */
	public record NodeDescriptor(String node, List<String> explanation,
			@Nullable MemberDescriptor member) implements OperationResponseBody {

		static NodeDescriptor of(GossipClusterService service, NodeName name) {
			return new NodeDescriptor(name.value(), service.explain(name),
					service.getNode(name).map((member) -> MemberDescriptor.of(service, member)).orElse(null));
		}

	}

	/**
	 * Description of a network interface in use.
	 *
	 * @param name name of the interface
	 * @param address the local node's address on the interface
	 * @param reason why the interface was selected
	 * @param ownHeardAt when the local node last received its own announcement on the
	 * interface; {@code null} if it never has
	 * @param lastError why the last announcement could not be sent on the interface;
	 * {@code null} if it was sent
	 */
	public record InterfaceDescriptor(String name, String address, String reason, @Nullable String ownHeardAt,
			@Nullable String lastError) {

		static InterfaceDescriptor of(GossipInterface used) {
			return new InterfaceDescriptor(used.name(), used.address().getHostAddress(), used.reason(),
					Objects.toString(used.ownHeardAt(), null), used.lastError());
		}

	}

	/**
	 * Description of a host that receives announcements by unicast.
	 *
	 * @param name host name or address, as configured
	 * @param addresses the resolved addresses; empty while the name is unresolved
	 * @param lastError the last error for this host; {@code null} if there is none
	 */
	public record PeerDescriptor(String name, List<String> addresses, @Nullable String lastError) {

		static PeerDescriptor of(GossipPeer peer) {
			return new PeerDescriptor(peer.name(), peer.addresses().stream().map(GossipEndpoint::describe).toList(),
					peer.lastError());
		}

	}

	/**
	 * Description of the datagrams from one host that were rejected for the same reason.
	 *
	 * @param reason the reason for the rejection, as named in the metrics
	 * @param source address of the sender
	 * @param count number of rejected datagrams
	 * @param lastAt when the last datagram was received
	 * @param explanation the cause and a suggested fix
	 */
	public record RefusalDescriptor(String reason, String source, long count, String lastAt, String explanation) {

		static RefusalDescriptor of(GossipRefusal refusal) {
			return new RefusalDescriptor(lowerCase(refusal.reason()), refusal.source().getHostAddress(),
					refusal.count(), refusal.lastAt().toString(), refusal.explanation());
		}

	}

	/**
	 * Description of a remote node.
	 *
	 * @param name name of the node
	 * @param state {@code discovered}, {@code connected} or {@code suspected}
	 * @param address source address of its last announcement
	 * @param discoveredAt when it was discovered
	 * @param connectedAt when it last came up; {@code null} if it is not up
	 * @param lastHeardAt when its last announcement was received
	 * @param lastError why it is not up; {@code null} if it is up
	 * @param metadata the metadata that it published over its link, with credentials
	 * masked
	 * @param application name of its application; {@code null} if it published none
	 * @param ready whether it is connected and its application accepts traffic
	 * @param encrypted whether it has a link that is encrypted
	 */
	public record MemberDescriptor(String name, String state, String address, String discoveredAt,
			@Nullable String connectedAt, String lastHeardAt, @Nullable String lastError, Map<String, String> metadata,
			@Nullable String application, boolean ready, boolean encrypted) {

		static MemberDescriptor of(GossipClusterService service, GossipNode node) {
			return new MemberDescriptor(node.name().value(), lowerCase(node.state()), node.address().getHostAddress(),
					node.discoveredAt().toString(), Objects.toString(node.connectedAt(), null),
					node.lastHeardAt().toString(), node.lastError(), MaskedMetadata.of(node.metadata()),
					node.application(), node.isReady(), service.isEncrypted(node.name()));
		}

	}

}
