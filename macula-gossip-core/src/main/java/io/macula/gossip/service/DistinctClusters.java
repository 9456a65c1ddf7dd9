package io.macula.gossip.service;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.Internal;
import io.macula.gossip.NodeName;
import io.macula.gossip.announcement.Decoded.Announcement;
import io.macula.gossip.service.config.CookieChoice;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.peers.FixedPeers;
import io.macula.gossip.service.peers.PeerAddress;
import io.macula.gossip.transport.Transport;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the clusters of one application differ in name and in network settings. Two
 * clusters that share group, port and key would merge, and the application would link to
 * itself.
 */
@Internal
public final class DistinctClusters {

	private static final Log logger = LogFactory.getLog(DistinctClusters.class);

	private static final NodeName SAMPLE_NODE = NodeName.of("anybody@127.0.0.1");

	private DistinctClusters() {
	}

	/**
	 * Check that the services belong to distinct clusters.
	 * @param services the services, keyed by a label for error messages, such as the bean
	 * name
	 * @throws GossipConfigurationException if two of them have the same name, share
	 * group, port and key on an interface, share a peer and a key, or cannot both be
	 * reached
	 */
	public static void check(Map<String, ? extends GossipClusterService> services) {
		List<Named> seen = new ArrayList<>();
		services.forEach((name, service) -> {
			// The settings of mocks and third-party implementations are unknown
			if (service instanceof MulticastGossipClusterService ours) {
				Named named = new Named(name, ours.settings());
				seen.forEach((other) -> check(other, named));
				seen.add(named);
			}
		});
	}

	private static void check(Named first, Named second) {
		if (first.settings.cluster().equals(second.settings.cluster())) {
			throw new GossipConfigurationException(
					"cluster", "The beans '%s' and '%s' both use the cluster name '%s'.".formatted(first.bean,
							second.bean, first.settings.cluster()),
					"Give each GossipClusterBuilder its own cluster(name).");
		}
		if (first.settings.standalone() || second.settings.standalone()) {
			return;
		}
		if (wouldMerge(first.settings, second.settings)) {
			throw new GossipConfigurationException("port",
					"The clusters '%s' and '%s' share the group %s, UDP port %d and a key, so they would merge and this application would link to itself."
						.formatted(first.settings.cluster(), second.settings.cluster(),
								first.settings.group().getAddress().getHostAddress(), first.settings.group().getPort()),
					"Give one of them a different port, addr or secret.");
		}
		checkPeers(first.settings, second.settings);
		checkReachable(first.settings, second.settings);
	}

	/**
	 * Check that both clusters are reachable. They must not share an EPMD name or a TCP
	 * port. A shared UDP port only causes a warning: a unicast datagram reaches just one
	 * of its sockets.
	 */
	private static void checkReachable(GossipSettings first, GossipSettings second) {
		String both = "The clusters '%s' and '%s' ".formatted(first.cluster(), second.cluster());
		boolean peers = !first.callbacks().peerSources().isEmpty() || !second.callbacks().peerSources().isEmpty();
		if (peers && first.group().getPort() == second.group().getPort()) {
			logger.warn(both
					+ "share UDP port %d and have peers, so a unicast datagram from another host reaches only one of them. Give one of them a different port, unless every node to be discovered replies to this node's announcements"
						.formatted(first.group().getPort()));
		}
		if (first.cookies() == null || second.cookies() == null) {
			return;
		}
		NodeName name = first.nodeName();
		NodeName other = second.nodeName();
		if (name != null && other != null && name.localPart().equals(other.localPart())
				&& first.links().getEpmdPort() == second.links().getEpmdPort()) {
			throw new GossipConfigurationException("node-name", both
					+ "both use the node name '%s', which EPMD can register only once.".formatted(name.localPart()),
					"Set a different nodeName(name) on one of the builders.");
		}
		int port = first.links().getPort();
		if (port != 0 && port == second.links().getPort()) {
			throw new GossipConfigurationException("distribution.port",
					both + "both accept links on TCP port %d.".formatted(port),
					"Set a different port on one of the builders. links((links) -> links.setPort(0)) lets the system choose.");
		}
	}

	/**
	 * Each builder starts with the configured peers, and an entry with a port keeps that
	 * port in every cluster.
	 */
	private static void checkPeers(GossipSettings first, GossipSettings second) {
		List<PeerAddress> others = fixedPeers(second);
		List<String> shared = fixedPeers(first).stream()
			.filter((peer) -> others.stream()
				.anyMatch((other) -> other.port() == peer.port() && other.host().equalsIgnoreCase(peer.host())))
			.map(PeerAddress::text)
			.toList();
		if (shared.isEmpty()) {
			return;
		}
		String problem = "The clusters '%s' and '%s' both announce to %s".formatted(first.cluster(), second.cluster(),
				String.join(", ", shared));
		String remedy = "Give each cluster its own port and remove the ports from macula.gossip.peers, or give each builder its own peers(...).";
		if (startsOnSockets(first) && startsOnSockets(second) && shareKey(first, second)
				&& !areKeptApart(first.environment(), second.environment())) {
			throw new GossipConfigurationException("peers",
					problem + " with the same key or none, so they would merge.", remedy);
		}
		if (first.group().getPort() != second.group().getPort()) {
			logger.warn(problem + ". " + remedy);
		}
	}

	/**
	 * Other sources are the application's code, which a check must not run.
	 */
	private static List<PeerAddress> fixedPeers(GossipSettings settings) {
		return settings.callbacks()
			.peerSources()
			.stream()
			.flatMap((source) -> (source instanceof FixedPeers fixed) ? fixed.peers().stream() : Stream.<String>empty())
			.map((peer) -> PeerAddress.parse(peer, settings.group().getPort()))
			.toList();
	}

	private static boolean wouldMerge(GossipSettings first, GossipSettings second) {
		return first.group().equals(second.group()) && shareInterfaces(first.interfaces(), second.interfaces())
				&& shareKey(first, second);
	}

	private static boolean shareKey(GossipSettings first, GossipSettings second) {
		return (acceptsAnnouncements(first, second) || acceptsAnnouncements(second, first))
				&& canLink(first.cookies(), second.cookies());
	}

	private static boolean startsOnSockets(GossipSettings settings) {
		return settings.autoStartup() && settings.transport() == Transport.sockets();
	}

	private static boolean areKeptApart(@Nullable String environment, @Nullable String other) {
		return environment != null && other != null && !environment.equals(other);
	}

	/**
	 * Return whether the first cluster accepts the announcements of the second, because
	 * it has the same key or none.
	 */
	private static boolean acceptsAnnouncements(GossipSettings receiver, GossipSettings sender) {
		byte[] announcement = sender.collaborators().format().announcement(SAMPLE_NODE);
		return receiver.collaborators()
			.format()
			.newDecoder()
			.decode(announcement, announcement.length) instanceof Announcement;
	}

	private static boolean canLink(@Nullable CookieChoice first, @Nullable CookieChoice second) {
		return first == null || second == null
				|| !Collections.disjoint(first.cookies().accepted(), second.cookies().accepted());
	}

	private static boolean shareInterfaces(Collection<String> first, Collection<String> second) {
		return first.isEmpty() || second.isEmpty() || !Collections.disjoint(first, second);
	}

	private record Named(String bean, GossipSettings settings) {

	}

}
