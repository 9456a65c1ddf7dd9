package io.macula.gossip.service.linking;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.frame.ReservedNames;
import io.macula.gossip.etf.Term;
import io.macula.gossip.membership.Member;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.service.config.AdvertisedAddress;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.peers.LearnedPeers;
import io.macula.gossip.service.peers.MemberAddress;
import org.jspecify.annotations.Nullable;

/**
 * Sends linked JVM nodes the addresses of this node's members, and learns theirs. A node
 * gets the list when it comes up and when the list has changed. An address is only a
 * place to announce to: {@link DialRule} still decides what is dialled. Thread-safe.
 */
final class PeerExchange {

	private final GossipSettings settings;

	private final NodeName self;

	private final LinkLayer node;

	private final LearnedPeers learned;

	private final Runnable announceSoon;

	/**
	 * The host and port that each linked node gave for itself.
	 */
	private final Map<NodeName, PeerList> advertised = new ConcurrentHashMap<>();

	private Map<NodeName, InetSocketAddress> published = Map.of();

	PeerExchange(GossipSettings settings, NodeName self, LinkLayer node, LearnedPeers learned, Runnable announceSoon) {
		this.settings = settings;
		this.self = self;
		this.node = node;
		this.learned = learned;
		this.announceSoon = announceSoon;
		node.register(ReservedNames.PEERS, (message) -> {
			received(message.node(), message.body());
			return null;
		});
	}

	void up(NodeName node, Collection<Member> members) {
		Map<NodeName, NodeLink> links = links();
		NodeLink link = links.get(node);
		if (link != null && link.sendsMetadata()) {
			this.node.sendState(node, ReservedNames.PEERS, message(addresses(members, links), links, link.environment()));
		}
	}

	void down(NodeName node, NodeDownReason reason) {
		this.learned.down(node, reason != NodeDownReason.LINK_CLOSED, this.settings.transport().nanoTime());
	}

	/**
	 * Update the learned peers, and publish the members if they have changed.
	 */
	synchronized void review(Collection<Member> members, long now) {
		Map<NodeName, NodeLink> links = links();
		this.advertised.keySet().retainAll(links.keySet());
		List<MemberAddress> addresses = addresses(members, links);
		this.learned.review(addresses, links.keySet(), now);
		// Without the source port, which alternates between a node's sockets
		Map<NodeName, InetSocketAddress> current = addresses.stream()
			.collect(Collectors.toMap(MemberAddress::node, MemberAddress::address));
		if (!current.equals(this.published)) {
			this.published = current;
			Map<Optional<String>, Term> messages = new HashMap<>();
			links.values()
				.stream()
				.filter(NodeLink::sendsMetadata)
				.forEach((link) -> this.node.sendState(link.node(), ReservedNames.PEERS,
						messages.computeIfAbsent(Optional.ofNullable(link.environment()),
								(key) -> message(addresses, links, link.environment()))));
		}
	}

	/**
	 * A node without an environment may be linked with several, and reports to each only
	 * its own.
	 */
	private Term message(List<MemberAddress> all, Map<NodeName, NodeLink> links, @Nullable String environment) {
		List<MemberAddress> members = all.stream()
			.filter((member) -> Objects.requireNonNull(links.get(member.node())).belongsTo(environment))
			.toList();
		AdvertisedAddress own = this.settings.advertised();
		return new PeerList(own.address(), Objects.requireNonNullElse(own.port(), this.settings.group().getPort()),
				members)
			.toTerm();
	}

	private List<MemberAddress> addresses(Collection<Member> members, Map<NodeName, NodeLink> links) {
		List<MemberAddress> addresses = new ArrayList<>();
		for (Member member : members) {
			PeerList own = this.advertised.get(member.name());
			// A remote shell is linked, but has no port for announcements
			if (member.state() != NodeState.DISCOVERED && links.containsKey(member.name())
					&& (own != null || member.port() != 0)) {
				InetAddress host = (own != null && own.host() != null) ? own.host() : member.address();
				addresses.add(new MemberAddress(member.name(),
						new InetSocketAddress(host, (own != null) ? own.port() : this.settings.group().getPort()),
						host.equals(member.address()) ? member.port() : 0));
			}
		}
		return addresses;
	}

	private void received(NodeName sender, Term body) {
		PeerList list = PeerList.read(body, this.settings.membership().maxNodes());
		NodeLink link = links().get(sender);
		if (list == null || link == null) {
			return;
		}
		this.advertised.put(sender, new PeerList(list.host(), list.port(), List.of()));
		List<MemberAddress> members = list.members()
			.stream()
			.filter((member) -> !member.node().equals(this.self))
			.map((member) -> new MemberAddress(member.node(),
					new InetSocketAddress(resolveReported(member.address().getAddress(), link.remote()),
							member.address().getPort()),
					member.sourcePort()))
			.toList();
		if (this.learned.reported(sender, members, this.settings.transport().nanoTime())) {
			this.announceSoon.run();
		}
	}

	/**
	 * Loopback and link-local addresses are relative to the node that reports them.
	 */
	private static InetAddress resolveReported(InetAddress reported, InetAddress reporter) {
		if (reported.isLoopbackAddress() && !reporter.isLoopbackAddress()) {
			return reporter;
		}
		if (reported instanceof Inet6Address && reported.isLinkLocalAddress()
				&& reporter instanceof Inet6Address scoped) {
			return Objects.requireNonNullElse(IpLiteral.parse(reported.getHostAddress() + "%" + scoped.getScopeId()),
					reported);
		}
		return reported;
	}

	private Map<NodeName, NodeLink> links() {
		return this.node.links()
			.stream()
			.filter((link) -> link.belongsTo(this.settings.environment()))
			.collect(Collectors.toMap(NodeLink::node, (link) -> link));
	}

}
