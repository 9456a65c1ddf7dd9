package io.macula.gossip.service.linking;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.distribution.Destination;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.message.AbstractFormat;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.service.config.GossipSettings;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.PatternMatchUtils;

/**
 * Dials the BEAM nodes of {@code erlang-nodes}, and the visible nodes that they report.
 * Such nodes do not announce themselves. Thread-safe; rounds run on a thread of their
 * own, because they look up names.
 */
final class ErlangNodes {

	private static final Term LIST_NODES = TupleTerm.of(AtomTerm.of("call"), AtomTerm.of("erlang"),
			AtomTerm.of("nodes"), ListTerm.EMPTY, AtomTerm.of("user"));

	private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

	/** How long a node may fail to link before that is reported. */
	private static final Duration FIRST_LINK = Duration.ofSeconds(5);

	/**
	 * The same once the settings have worked. In a rollout, DNS lists nodes that are
	 * still starting or have stopped.
	 */
	private static final Duration ROLLOUT = Duration.ofSeconds(90);

	private final GossipSettings settings;

	private final NodeName self;

	private final LinkLayer node;

	private final BiPredicate<NodeName, InetAddress> wasLinked;

	private final Log logger;

	private final ThreadPoolExecutor thread;

	/**
	 * The last list from each linked node.
	 */
	private final Map<NodeName, List<NodeName>> reports = new ConcurrentHashMap<>();

	private final Map<Target, Attempts> attempts = new ConcurrentHashMap<>();

	private final EpmdListings listings;

	private boolean hasLinked;

	ErlangNodes(GossipSettings settings, NodeName self, LinkLayer node, BiPredicate<NodeName, InetAddress> wasLinked,
			Log logger) {
		this.settings = settings;
		this.self = self;
		this.node = node;
		this.wasLinked = wasLinked;
		this.logger = logger;
		this.thread = settings.threads().single("gossip-" + settings.cluster() + "-erlang-nodes");
		this.thread.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
		this.listings = new EpmdListings(settings, this::review);
	}

	/**
	 * Start a round, unless one is waiting. Does not block.
	 */
	void review() {
		// A test's network has no BEAM nodes
		if (!this.settings.erlangNodes().isEmpty() && this.settings.transport().requiresChallenge()) {
			// The responses take the place of announcements in failure detection
			this.node.links()
				.stream()
				.filter((link) -> !link.sendsMetadata())
				.forEach((link) -> this.node.probe(link.node()));
			if (this.thread.getQueue().isEmpty()) {
				this.thread.execute(this::round);
			}
		}
	}

	void connectFailed(NodeName name, ConnectFailure failure) {
		NodeName reported = Optional.ofNullable(failure.responder())
			.filter((other) -> other.localPart().equals(name.localPart()))
			.orElse(null);
		this.attempts.forEach((target, attempts) -> {
			if (!attempts.name.equals(name)) {
				return;
			}
			NodeName next = (target.address() != null) ? reported : null;
			if (next == null) {
				attempts.failure = failure.description();
				// The certificate is verified first, and may be for the host or its
				// address
				NodeName other = name.equals(target.name()) ? target.nameAtHost() : target.name();
				next = failure.isInTls() ? other : name;
			}
			attempts.name = next;
			if (name.equals(target.name()) && !next.equals(name)) {
				review();
			}
		});
	}

	/**
	 * Return whether a warning has said that a node cannot be linked.
	 */
	boolean hasReported(NodeName name) {
		return this.attempts.values().stream().anyMatch((attempts) -> attempts.reported && attempts.name.equals(name));
	}

	/**
	 * Return whether a node is listed or reported. The host in its name may differ from
	 * the listed one, so that is not compared.
	 */
	boolean includes(NodeName name) {
		return this.settings.erlangNodes()
			.stream()
			.anyMatch((listed) -> PatternMatchUtils.simpleMatch(listed.localPart(), name.localPart()))
				|| this.attempts.values().stream().anyMatch((attempts) -> attempts.name.equals(name));
	}

	void close() {
		this.thread.shutdownNow();
		this.listings.close();
	}

	private void round() {
		Set<Target> targets = new LinkedHashSet<>();
		this.settings.erlangNodes().forEach((name) -> targets.addAll(resolve(name)));
		this.reports.keySet().removeIf((name) -> this.node.link(name) == null);
		this.node.links().forEach(this::askForNodes);
		Set<NodeName> listed = targets.stream().map((target) -> attemptsOf(target).name).collect(Collectors.toSet());
		this.reports.values()
			.stream()
			.flatMap(List::stream)
			.distinct()
			.filter((name) -> !listed.contains(name))
			.limit(this.settings.membership().maxNodes())
			.forEach((name) -> targets.add(new Target(name, name, null)));
		this.attempts.keySet().retainAll(targets);
		this.listings.retain((host) -> targets.stream().anyMatch((target) -> host.equals(target.address())));
		List<NodeLink> links = this.node.links();
		List<Target> linked = targets.stream().filter((target) -> isLinked(target, links)).toList();
		targets.forEach((target) -> dialUnlessLinked(target, attemptsOf(target), linked));
	}

	private Attempts attemptsOf(Target target) {
		return this.attempts.computeIfAbsent(target, (key) -> new Attempts(key.name()));
	}

	/**
	 * The node at each address of a host is first dialled as if it were named after that
	 * address. Its handshake reports the real name.
	 */
	private List<Target> resolve(NodeName name) {
		InetAddress literal = IpLiteral.parse(name.host());
		if (literal != null) {
			return targetsAt(name, name.host(), literal);
		}
		List<Target> targets = new ArrayList<>();
		try {
			for (InetAddress address : this.settings.transport().lookUp(name.host())) {
				targets.addAll(targetsAt(name, IpLiteral.format(address), address));
			}
		}
		catch (UnknownHostException ex) {
			// The attempt reports that
			targets.add(new Target(name, name, null));
		}
		return targets;
	}

	private List<Target> targetsAt(NodeName name, String host, InetAddress address) {
		List<Target> targets = (isPattern(name) ? this.listings.of(address) : Set.of(name.localPart())).stream()
			.filter((local) -> PatternMatchUtils.simpleMatch(name.localPart(), local))
			.filter((local) -> NodeName.isValid(local + "@" + host) && NodeName.isValid(local + "@" + name.host()))
			.limit(this.settings.membership().maxNodes())
			.map((local) -> new Target(NodeName.of(local + "@" + host), NodeName.of(local + "@" + name.host()),
					address))
			.toList();
		return targets.isEmpty() ? List.of(new Target(name, name, address)) : targets;
	}

	private static boolean isPattern(NodeName name) {
		return name.localPart().contains("*");
	}

	/**
	 * Every BEAM node with the key is asked, so that the named ones may go away.
	 */
	private void askForNodes(NodeLink link) {
		if (!link.sendsMetadata() && !link.cookie().isWellKnown()) {
			this.node.call(link.node(), AbstractFormat.RPC_SERVER, LIST_NODES, CALL_TIMEOUT)
				.thenAccept((response) -> this.reports.put(link.node(), names(response)));
		}
	}

	private List<NodeName> names(Term response) {
		return ((response instanceof ListTerm list) ? list.elements() : List.<Term>of()).stream()
			.map((element) -> (element instanceof AtomTerm atom) ? atom.name() : "")
			.filter(NodeName::isValid)
			.limit(this.settings.membership().maxNodes())
			.map(NodeName::of)
			.toList();
	}

	private boolean isLinked(Target target, List<NodeLink> links) {
		NodeName name = attemptsOf(target).name;
		return links.stream()
			.anyMatch((link) -> link.node().equals(name)
					|| (link.node().localPart().equals(name.localPart()) && link.remote().equals(target.address())));
	}

	/**
	 * A host has only one node that is named after it, and OTP listens on either IPv4 or
	 * IPv6.
	 */
	private boolean isOtherAddressOfLinkedNode(Target target, List<Target> linked) {
		return this.node.link(target.nameAtHost()) != null || linked.stream()
			.filter((other) -> PatternMatchUtils.simpleMatch(target.nameAtHost().value(), other.nameAtHost().value()))
			.map((other) -> other.address() instanceof Inet4Address != target.address() instanceof Inet4Address)
			.reduce(Boolean::logicalAnd)
			.orElse(false);
	}

	private void dialUnlessLinked(Target target, Attempts attempts, List<Target> linked) {
		NodeName name = attempts.name;
		InetAddress address = target.address();
		if (name.equals(this.self)) {
			return;
		}
		if (linked.contains(target)) {
			this.hasLinked = true;
			attempts.reset();
			return;
		}
		if (isOtherAddressOfLinkedNode(target, linked)) {
			attempts.reset();
		}
		report(attempts);
		if (address != null && isPattern(name)) {
			attempts.failure = "EPMD at %s lists no such name, or does not respond".formatted(address.getHostAddress());
			return;
		}
		this.node.connect(name,
				(address != null) ? Destination.at(address).guessed(!this.wasLinked.test(name, address)) : null);
	}

	private void report(Attempts attempts) {
		String failure = attempts.failure;
		if (!attempts.reported && failure != null && this.settings.transport().nanoTime()
				- attempts.since >= (this.hasLinked ? ROLLOUT : FIRST_LINK).toNanos()) {
			attempts.reported = true;
			this.logger.warn("Cannot link with %s, found through macula.gossip.erlang-nodes; still trying: %s"
				.formatted(attempts.name, failure));
		}
	}

	/**
	 * One node to link with.
	 *
	 * @param name its presumed name, or a pattern that nothing matches
	 * @param nameAtHost its name with the host as it is listed
	 * @param address its address, or {@code null} to resolve the host in its name
	 */
	private record Target(NodeName name, NodeName nameAtHost, @Nullable InetAddress address) {
	}

	private final class Attempts {

		private volatile NodeName name;

		private volatile @Nullable String failure;

		private long since = ErlangNodes.this.settings.transport().nanoTime();

		private volatile boolean reported;

		Attempts(NodeName name) {
			this.name = name;
		}

		void reset() {
			this.failure = null;
			this.since = ErlangNodes.this.settings.transport().nanoTime();
			this.reported = false;
		}

	}

}
