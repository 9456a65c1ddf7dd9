package io.macula.gossip.service.config;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

import io.macula.gossip.ConnectTo;
import io.macula.gossip.LinkSettings;
import io.macula.gossip.ListenOn;
import io.macula.gossip.NodeName;
import io.macula.gossip.Protocol;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.membership.MembershipSettings;
import io.macula.gossip.net.ThisMachine;
import io.macula.gossip.service.peers.FixedPeers;
import io.macula.gossip.service.peers.PeerAddress;
import io.macula.gossip.transport.Transport;
import org.jspecify.annotations.Nullable;

/**
 * The validated values from a {@code GossipClusterBuilder}, beside its
 * {@link Collaborators} and {@link Callbacks}. The cookies are {@code null} if nodes do
 * not link, and {@code trustOpenCluster} if the user has not chosen.
 */
public record GossipSettings(String cluster, boolean autoStartup, @Nullable NodeName nodeName,
		@Nullable String applicationName, @Nullable String environment, InetSocketAddress group, int ttl,
		List<String> interfaces, boolean peerExchange, List<NodeName> erlangNodes, AdvertisedAddress advertised,
		Protocol protocol, boolean authenticated, MembershipSettings membership, LinkSettings links,
		@Nullable CookieChoice cookies, boolean ready, @Nullable Boolean trustOpenCluster, boolean phoenix,
		Collaborators collaborators, Callbacks callbacks) {

	/** The UDP port of a node that sets none. */
	public static final int DEFAULT_PORT = 45892;

	public GossipSettings {
		links = new LinkSettings(links);
	}

	public Transport transport() {
		return this.collaborators.transport();
	}

	public boolean standalone() {
		return transport() == Transport.standalone();
	}

	public OwnedThreads threads() {
		return this.collaborators.threads();
	}

	public Duration interval() {
		return this.membership.interval();
	}

	/**
	 * Return whether a node without a key can become a member.
	 */
	public boolean open() {
		if (standalone()) {
			return false;
		}
		return (this.cookies != null) ? this.cookies.open() || this.cookies.acceptsWellKnownCookie()
				: !this.authenticated;
	}

	/**
	 * Return whether nodes on other machines are trusted.
	 */
	public boolean trustsAll() {
		return !open() || Boolean.TRUE.equals(this.trustOpenCluster);
	}

	/**
	 * Return whether an untrusted machine can become a member. None reaches a test's
	 * network.
	 */
	public boolean admitsUntrustedMachines() {
		return !trustsAll() && transport().requiresChallenge();
	}

	/**
	 * Return whether the settings keep this node on loopback.
	 */
	public boolean isConfinedToLoopback() {
		return !this.interfaces.isEmpty() && this.interfaces.stream().allMatch(ThisMachine::isLoopback)
				&& this.links.getListenOn() == ListenOn.CHOSEN && listsOnlyThisMachine();
	}

	/**
	 * Return whether no peer or Erlang node can be on another machine. An application's
	 * own peer source can return any host later.
	 */
	public boolean listsOnlyThisMachine() {
		return this.erlangNodes.stream().map(NodeName::host).allMatch(ThisMachine::isHost)
				&& this.callbacks.peerSources()
					.stream()
					.allMatch((source) -> source instanceof FixedPeers fixed && fixed.peers()
						.stream()
						.map((peer) -> PeerAddress.parse(peer, DEFAULT_PORT).host())
						.allMatch(ThisMachine::isHost));
	}

	/**
	 * Return what closes a cluster that is {@link #open()}, as the start of a sentence.
	 */
	public String howToClose() {
		return (this.cookies != null && this.cookies.acceptsWellKnownCookie())
				? "Stop accepting the cookie 'macula', as the warning at start-up says"
				: "Set macula.gossip.secret on every node";
	}

	/**
	 * Return whether this node is healthy without an EPMD. JVM nodes must link without
	 * one. Also, the user must have chosen to serve none, or have set nothing for BEAM
	 * nodes.
	 */
	public boolean epmdIsOptional() {
		return this.cookies != null && linksWithoutEpmd(this.cookies)
				&& !(this.links.isEmbeddedEpmd() && expectsBeamNodes(this.cookies));
	}

	/**
	 * Return whether JVM nodes learn each other's ports from a response to a challenge,
	 * or from an announcement.
	 */
	private boolean linksWithoutEpmd(CookieChoice cookies) {
		return cookies.keys().isEmpty() ? this.protocol == Protocol.MACULA
				: this.links.getConnectTo() != ConnectTo.ANNOUNCED;
	}

	private boolean expectsBeamNodes(CookieChoice cookies) {
		return cookies.isExplicit() || !this.links.getAcceptedCookies().isEmpty() || !this.erlangNodes.isEmpty()
				|| this.phoenix || this.protocol != Protocol.MACULA || !this.links.isHidden();
	}

}
