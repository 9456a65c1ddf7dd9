package io.macula.gossip.service.linking;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
 * Exchanges the addresses of members with linked JVM nodes. This node sends a
 * {@link PeerSummary} of its members, and the receiver requests the full list only if its
 * own members differ. A summary goes to:
 * <ul>
 * <li>a node that has just come up, so that it finds the others</li>
 * <li>all nodes, if a new node does not find the others, or a member without multicast is
 * lost</li>
 * <li>after any other change, the nodes that hold this node's list, and the next nodes by
 * name, which help this node to find a lost member</li>
 * </ul>
 * A received address is used only for announcements: {@link DialRule} still decides what
 * is dialled. Thread-safe.
 */
final class PeerExchange {

	/**
	 * How many lists are requested between two reviews. After a change, every summary
	 * differs for a moment, and the lists would nearly all be the same.
	 */
	private static final int REQUESTS_PER_REVIEW = 3;

	/**
	 * With more than one, a node gets help although a successor has lost the same member.
	 */
	private static final int SUCCESSORS = 2;

	/**
	 * How many reviews a new member gets to find this node's other members.
	 */
	private static final int REVIEWS_TO_AGREE = 2;

	private final GossipSettings settings;

	private final NodeName self;

	private final LinkLayer node;

	private final LearnedPeers learned;

	private final Runnable announceSoon;

	private final Map<NodeName, Remote> remotes = new HashMap<>();

	/**
	 * This node's digest, as the nodes of each environment see it.
	 */
	private final Map<Optional<String>, Long> digests = new HashMap<>();

	/**
	 * The new members that have not agreed yet, each with the reviews that it has left.
	 */
	private final Map<NodeName, Integer> newcomers = new HashMap<>();

	private Map<NodeName, InetSocketAddress> published = Map.of();

	private Collection<Member> members = List.of();

	/**
	 * Whether a member has gone down that may still be running, and that no multicast
	 * would bring back. Any other node may be the only one that still reaches it.
	 */
	private boolean lostMember;

	private long serial;

	private long requests;

	private int requestsLeft = REQUESTS_PER_REVIEW;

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

	synchronized void up(NodeName node, Collection<Member> members) {
		this.members = members;
		this.digests.clear();
		NodeLink link = link(node);
		if (link != null && link.sendsMetadata()) {
			publish(link);
		}
	}

	synchronized void down(NodeName node, NodeDownReason reason) {
		long now = this.settings.transport().nanoTime();
		boolean left = reason == NodeDownReason.LEFT;
		this.learned.down(node, !left && reason != NodeDownReason.LINK_CLOSED, now);
		this.lostMember |= !left && !this.learned.hasRecentMulticast(node, now);
	}

	/**
	 * Update the learned peers, and publish the members if they have changed.
	 */
	synchronized void review(Collection<Member> members, long now) {
		Map<NodeName, NodeLink> links = links();
		this.members = members;
		this.digests.clear();
		this.remotes.keySet().retainAll(links.keySet());
		List<MemberAddress> addresses = addresses(links);
		this.learned.review(addresses, links.keySet(), now);
		// Without the source port, which alternates between a node's sockets
		Map<NodeName, InetSocketAddress> current = addresses.stream()
			.collect(Collectors.toMap(MemberAddress::node, MemberAddress::address));
		Set<NodeName> known = this.published.keySet();
		boolean all = takeStrandedNewcomers(known, current.keySet()) || this.lostMember;
		this.lostMember = false;
		if (all || !current.equals(this.published)) {
			Set<NodeName> successors = successors(links);
			this.published = current;
			this.serial++;
			links.values()
				.stream()
				.filter(NodeLink::sendsMetadata)
				.filter((link) -> all || !known.contains(link.node()) || successors.contains(link.node())
						|| holdsList(link))
				.forEach(this::publish);
		}
		this.requestsLeft = REQUESTS_PER_REVIEW;
		// The nodes that were asked longest ago come first, so that none is starved
		this.remotes.entrySet()
			.stream()
			.filter((entry) -> !entry.getValue().agreed)
			.sorted(Comparator.comparingLong((entry) -> entry.getValue().lastRequest))
			.forEach((entry) -> compare(Objects.requireNonNull(links.get(entry.getKey())), entry.getValue()));
	}

	/**
	 * Return whether a new member does not find the others by itself: it exchanges no
	 * peers, or its announcements do not reach them.
	 */
	private boolean takeStrandedNewcomers(Set<NodeName> known, Set<NodeName> current) {
		this.newcomers.replaceAll((node, reviews) -> reviews - 1);
		current.stream()
			.filter((node) -> !known.contains(node))
			.forEach((node) -> this.newcomers.put(node, this.remotes.containsKey(node) ? REVIEWS_TO_AGREE : 0));
		this.newcomers.keySet().removeIf((node) -> !current.contains(node) || hasAgreed(node));
		return this.newcomers.values().removeIf((reviews) -> reviews == 0);
	}

	private boolean hasAgreed(NodeName node) {
		Remote remote = this.remotes.get(node);
		return remote != null && remote.agreed;
	}

	/**
	 * Return the next nodes by name, in each environment.
	 */
	private Set<NodeName> successors(Map<NodeName, NodeLink> links) {
		Map<Optional<String>, Integer> counts = new HashMap<>();
		List<NodeName> ring = new ArrayList<>(this.remotes.keySet());
		ring.sort(Comparator.<NodeName, Boolean>comparing((node) -> node.compareTo(this.self) < 0)
			.thenComparing(Comparator.naturalOrder()));
		Set<NodeName> successors = new HashSet<>();
		for (NodeName node : ring) {
			String environment = Objects.requireNonNull(links.get(node)).environment();
			if (counts.merge(Optional.ofNullable(environment), 1, Integer::sum) <= SUCCESSORS) {
				successors.add(node);
			}
		}
		return successors;
	}

	/**
	 * Such a node would keep announcing to a member that has left.
	 */
	private boolean holdsList(NodeLink link) {
		Remote remote = this.remotes.get(link.node());
		return remote != null && remote.wasSentList;
	}

	private void publish(NodeLink link) {
		Remote remote = this.remotes.get(link.node());
		if (remote != null) {
			// It requests the list again if it still differs
			remote.wasSentList = false;
		}
		sendState(link, remote);
	}

	private void sendState(NodeLink link, @Nullable Remote remote) {
		if (remote != null) {
			remote.sentSerial = this.serial;
		}
		this.node.sendState(link.node(), ReservedNames.PEERS,
				new PeerSummary(digestFor(link), this.serial).appendTo(list(List.of())));
	}

	/**
	 * Request a node's list if it may have members that this node lacks.
	 */
	private void compare(NodeLink link, Remote remote) {
		PeerSummary summary = remote.summary;
		remote.agreed = summary.digest() == digestFor(link);
		if (remote.agreed) {
			if (remote.listed != null) {
				remote.listed = null;
				this.learned.reported(link.node(), List.of(), this.settings.transport().nanoTime());
			}
		}
		else if (!summary.equals(remote.listed) && this.requestsLeft > 0) {
			this.requestsLeft--;
			remote.lastRequest = ++this.requests;
			remote.requested = summary;
			if (remote.sentSerial != this.serial) {
				// It may have lost a member that this node has
				sendState(link, remote);
			}
			this.node.send(link.node(), ReservedNames.PEERS, PeerSummary.REQUEST);
		}
	}

	private long digestFor(NodeLink link) {
		return this.digests.computeIfAbsent(Optional.ofNullable(link.environment()), (key) -> PeerSummary
			.digest(Stream.concat(Stream.of(this.self), membersFor(link).stream().map(MemberAddress::node))));
	}

	/**
	 * A node without an environment may be linked with several, and reports to each only
	 * its own.
	 */
	private List<MemberAddress> membersFor(NodeLink link) {
		Map<NodeName, NodeLink> links = links();
		links.values().removeIf((other) -> !other.belongsTo(link.environment()));
		return addresses(links);
	}

	private PeerList list(List<MemberAddress> members) {
		AdvertisedAddress own = this.settings.advertised();
		return new PeerList(own.address(), Objects.requireNonNullElse(own.port(), this.settings.group().getPort()),
				members);
	}

	private List<MemberAddress> addresses(Map<NodeName, NodeLink> links) {
		List<MemberAddress> addresses = new ArrayList<>();
		for (Member member : this.members) {
			Remote remote = this.remotes.get(member.name());
			PeerList own = (remote != null) ? remote.advertised : null;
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
		if (receive(sender, body)) {
			this.announceSoon.run();
		}
	}

	/**
	 * Handle a summary, a request or a list.
	 * @return whether there are new peers
	 */
	private synchronized boolean receive(NodeName sender, Term body) {
		NodeLink link = link(sender);
		if (link != null && PeerSummary.REQUEST.equals(body)) {
			this.node.send(sender, ReservedNames.PEERS, list(membersFor(link)).toTerm());
			Remote requester = this.remotes.get(sender);
			if (requester != null) {
				requester.wasSentList = true;
				// It may have a member that this node has lost
				requester.agreed = false;
			}
		}
		PeerList list = PeerList.read(body, this.settings.membership().maxNodes());
		if (list == null || link == null) {
			return false;
		}
		Remote remote = this.remotes.get(sender);
		PeerSummary summary = PeerSummary.read(body);
		if (remote == null || remote.incarnation != link.incarnation()) {
			if (summary == null) {
				// This process was not asked for a list
				return false;
			}
			remote = new Remote(link.incarnation(), summary);
			this.remotes.put(sender, remote);
		}
		remote.advertised = new PeerList(list.host(), list.port(), List.of());
		if (summary != null) {
			if (summary.digest() != remote.summary.digest()) {
				// It is still finding members, which takes long in a large cluster
				this.newcomers.replace(sender, REVIEWS_TO_AGREE + 1);
			}
			remote.summary = summary;
			compare(link, remote);
			return false;
		}
		remote.listed = remote.requested;
		List<MemberAddress> members = list.members()
			.stream()
			.filter((member) -> !member.node().equals(this.self))
			.map((member) -> new MemberAddress(member.node(),
					new InetSocketAddress(resolveReported(member.address().getAddress(), link.remote()),
							member.address().getPort()),
					member.sourcePort()))
			.toList();
		return this.learned.reported(sender, members, this.settings.transport().nanoTime());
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
			.collect(Collectors.toMap(NodeLink::node, (link) -> link, (first, second) -> second, HashMap::new));
	}

	private @Nullable NodeLink link(NodeName name) {
		NodeLink link = this.node.link(name);
		return (link != null && link.belongsTo(this.settings.environment())) ? link : null;
	}

	/**
	 * What one linked node has sent, and was asked for.
	 */
	private static final class Remote {

		private final long incarnation;

		/**
		 * The host and port that it gave for itself.
		 */
		private @Nullable PeerList advertised;

		/**
		 * Its latest summary.
		 */
		private PeerSummary summary;

		private @Nullable PeerSummary requested;

		/**
		 * The summary of the list that this node holds.
		 */
		private @Nullable PeerSummary listed;

		/**
		 * Whether that summary has matched. It is then not compared again, because the
		 * node does not report each later change.
		 */
		private boolean agreed;

		private boolean wasSentList;

		/**
		 * The serial number of the last summary that it was sent.
		 */
		private long sentSerial;

		private long lastRequest;

		Remote(long incarnation, PeerSummary summary) {
			this.summary = summary;
			this.incarnation = incarnation;
		}

	}

}
