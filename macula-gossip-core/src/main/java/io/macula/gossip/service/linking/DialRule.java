package io.macula.gossip.service.linking;

import java.net.InetAddress;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.macula.gossip.ConnectRefusal;
import io.macula.gossip.ConnectTo;
import io.macula.gossip.NodeName;
import io.macula.gossip.announcement.Decoded;
import io.macula.gossip.distribution.Destination;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.handshake.Cookie;
import io.macula.gossip.distribution.handshake.HandshakeMessages;
import io.macula.gossip.membership.Member;
import io.macula.gossip.service.config.CookieChoice;
import io.macula.gossip.service.config.GossipSettings;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes to dial, and at which address. In the Erlang handshake the dialling
 * side proves the cookie first, and that proof can be relayed. So if there is a key, the
 * other node must first respond to a challenge, for the host and port that are then
 * dialled. The handshake then uses only the cookie that the node has shown it knows.
 * Thread-safe and non-blocking.
 */
final class DialRule {

	private final UnansweredChallenge unanswered;

	private final LinkLayer node;

	private final HostCheck hosts;

	private final ConnectTo connectTo;

	private final boolean authenticated;

	private final @Nullable PendingChallenges challenges;

	private final List<CookieChoice.Key> keys;

	private final PreviouslyLinkedNodes previous;

	private final Predicate<InetAddress> trusted;

	private final Consumer<NodeName> dialled;

	/**
	 * Create a rule.
	 * @param settings the settings
	 * @param unanswered explains why a node has not responded
	 * @param node the link layer that dials
	 * @param challenges sends challenges; {@code null} if there is no key
	 * @param keys the accepted keys, indexed by the key number in a response
	 * @param trusted tells whether a node at an address is trusted without a key
	 * @param dialled takes each attempt at a node that has proved the key or is trusted
	 */
	DialRule(GossipSettings settings, UnansweredChallenge unanswered, LinkLayer node,
			@Nullable PendingChallenges challenges, List<CookieChoice.Key> keys, Predicate<InetAddress> trusted,
			Consumer<NodeName> dialled) {
		this.unanswered = unanswered;
		this.node = node;
		this.hosts = new HostCheck(settings.transport(), settings.threads(),
				!settings.callbacks().peerSources().isEmpty());
		this.connectTo = settings.links().getConnectTo();
		this.authenticated = settings.authenticated();
		this.challenges = (this.connectTo != ConnectTo.ANNOUNCED) ? challenges : null;
		this.keys = keys;
		this.trusted = trusted;
		this.dialled = dialled;
		this.previous = new PreviouslyLinkedNodes(settings.membership().maxNodes());
	}

	/**
	 * Connect to an announced node, if the rule allows it.
	 * @param member the node
	 * @param linkPort the announced TCP port, which is used only if there is no key, or 0
	 * to look the port up
	 * @param refused called with a reason and a description if no attempt is made
	 */
	void connect(Member member, int linkPort, BiConsumer<ConnectRefusal, String> refused) {
		NodeName name = member.name();
		if (!HandshakeMessages.canEncode(name)) {
			// This attempt fails immediately, so it needs no look-up or challenge
			this.node.connect(name, null);
			return;
		}
		NodeLink previous = this.previous.linkWithoutChallenge(name);
		if (this.challenges != null && previous != null && this.connectTo == ConnectTo.PROVEN) {
			connect(name, Destination.at(previous.remote()).withCookie(previous.cookie()), false);
		}
		else if (this.challenges == null && this.authenticated) {
			connect(name, Destination.announcedFrom(member.address()), true);
		}
		else {
			boolean known = this.previous.wasLinked(name, member.address());
			this.hosts.check(name, member.address(), known,
					(address) -> hostVerified(member, address, linkPort, refused), (reason, problem) -> {
						String shortName = (reason != ConnectRefusal.LIMITED && !name.host().equals("localhost"))
								? this.unanswered.shortNameCause(name) : null;
						refused.accept(reason,
								(shortName != null) ? problem + ". Another possible cause: " + shortName : problem);
					});
		}
	}

	/**
	 * Record an established link, whichever side dialled.
	 * @param link the link
	 */
	void linked(NodeLink link) {
		this.previous.linked(link);
		if (this.challenges != null) {
			this.challenges.cancel(link.node());
		}
	}

	/**
	 * Handle a node coming up. If it is not known to support challenges, send one to find
	 * out.
	 * @param member the node
	 */
	void up(Member member) {
		PendingChallenges challenges = this.challenges;
		if (challenges != null && this.previous.linkWithoutChallenge(member.name()) != null) {
			challenges.challenge(member.name(), member.address(), member.source(), (response, source) -> {
				if (challenges.complete(response)) {
					this.previous.markSupportsChallenges(member.name());
				}
			});
		}
	}

	boolean wasLinked(NodeName node, InetAddress address) {
		return this.previous.wasLinked(node, address);
	}

	void close() {
		this.hosts.close();
	}

	private void connect(NodeName name, Destination destination, boolean genuine) {
		if (genuine) {
			this.dialled.accept(name);
		}
		boolean known = this.previous.wasLinked(name, destination.address());
		this.node.connect(name, destination.known(known));
	}

	private void hostVerified(Member member, InetAddress address, int linkPort,
			BiConsumer<ConnectRefusal, String> refused) {
		PendingChallenges challenges = this.challenges;
		if (challenges == null) {
			connect(member.name(), (linkPort != 0 && this.keys.isEmpty()) ? Destination.at(address, linkPort, 0)
					: Destination.at(address), this.keys.isEmpty() && this.trusted.test(address));
		}
		else if (!challenges.challenge(member.name(), member.address(), member.source(),
				new ResponseHandler(challenges, member, address, refused))) {
			refused.accept(ConnectRefusal.LIMITED, "too many challenges are outstanding");
		}
	}

	/**
	 * Connects to a node whose response comes from the host in its name. A response from
	 * another address may come from an attacker who relays challenges and responses.
	 */
	private final class ResponseHandler implements PendingChallenges.Callback {

		private final PendingChallenges challenges;

		private final Member member;

		private final InetAddress host;

		private final BiConsumer<ConnectRefusal, String> refused;

		private volatile @Nullable String wrongHostProblem;

		private ResponseHandler(PendingChallenges challenges, Member member, InetAddress host,
				BiConsumer<ConnectRefusal, String> refused) {
			this.challenges = challenges;
			this.member = member;
			this.host = host;
			this.refused = refused;
		}

		@Override
		public void responded(Decoded.Response response, InetAddress source) {
			NodeName name = this.member.name();
			DialRule.this.previous.markSupportsChallenges(name);
			if (source.equals(this.host)) {
				connect(response, source);
				return;
			}
			boolean known = DialRule.this.previous.wasLinked(name, source);
			DialRule.this.hosts.check(name, source, known, (address) -> connect(response, address),
					(reason, problem) -> this.wrongHostProblem = problem);
		}

		private void connect(Decoded.Response response, InetAddress address) {
			if (this.challenges.complete(response)) {
				Cookie cookie = DialRule.this.keys.get(response.key()).cookie();
				DialRule.this.connect(response.node(),
						Destination.at(address, response.port(), response.incarnation())
							.withCookie(cookie)
							.encrypting(response.encrypts()),
						true);
			}
		}

		@Override
		public boolean isRedial() {
			return wasLinked(this.member.name(), this.host);
		}

		@Override
		public void timedOut() {
			String wrongHostProblem = this.wrongHostProblem;
			if (wrongHostProblem != null) {
				this.refused.accept(ConnectRefusal.WRONG_HOST, wrongHostProblem);
				return;
			}
			this.refused.accept(ConnectRefusal.UNPROVEN, DialRule.this.unanswered.explain(this.member, isRedial()));
		}

	}

}
