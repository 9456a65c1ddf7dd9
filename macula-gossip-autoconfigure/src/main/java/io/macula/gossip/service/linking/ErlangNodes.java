package io.macula.gossip.service.linking;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BiPredicate;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.Destination;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.service.config.GossipSettings;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Dials the BEAM nodes of {@code erlang-nodes}, and the visible nodes that they report.
 * Such nodes do not announce themselves. Thread-safe; rounds run on a thread of their
 * own, because they look up names.
 */
final class ErlangNodes {

	private static final Term LIST_NODES = TupleTerm.of(AtomTerm.of("call"), AtomTerm.of("erlang"),
			AtomTerm.of("nodes"), ListTerm.EMPTY, AtomTerm.of("user"));

	private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

	/**
	 * After this many attempts a node is reported, and dialled only in every so many
	 * rounds.
	 */
	private static final int QUICK_ATTEMPTS = 4;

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

	/**
	 * Why the last attempt failed, for the names that are being dialled.
	 */
	private final Map<NodeName, String> failures = new ConcurrentHashMap<>();

	private final Map<Target, Attempts> attempts = new HashMap<>();

	ErlangNodes(GossipSettings settings, NodeName self, LinkLayer node, BiPredicate<NodeName, InetAddress> wasLinked,
			Log logger) {
		this.settings = settings;
		this.self = self;
		this.node = node;
		this.wasLinked = wasLinked;
		this.logger = logger;
		this.thread = settings.threads().pool("gossip-" + settings.cluster() + "-erlang-nodes", 1, 1);
		this.thread.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
	}

	/**
	 * Start a round, unless one is waiting. Does not block.
	 */
	void review() {
		// A test's network has no BEAM nodes
		if (!this.settings.erlangNodes().isEmpty() && this.settings.transport().requiresChallenge()) {
			this.thread.execute(this::round);
		}
	}

	void connectFailed(NodeName name, String cause) {
		this.failures.replace(name, cause);
	}

	void close() {
		this.thread.shutdownNow();
	}

	private void round() {
		Set<Target> targets = new LinkedHashSet<>();
		this.settings.erlangNodes().forEach((name) -> targets.addAll(resolve(name)));
		this.reports.keySet().removeIf((name) -> this.node.link(name) == null);
		this.node.links().forEach(this::askForNodes);
		this.reports.values()
			.stream()
			.flatMap(List::stream)
			.distinct()
			.filter((name) -> targets.stream().noneMatch((target) -> target.names().contains(name)))
			.limit(this.settings.membership().maxNodes())
			.toList()
			.forEach((name) -> targets.add(new Target(List.of(name), null)));
		targets.removeIf((target) -> target.names()
			.stream()
			.anyMatch((name) -> name.equals(this.self) || this.node.link(name) != null));
		Set<NodeName> names = new HashSet<>();
		targets.forEach((target) -> names.addAll(target.names()));
		this.failures.keySet().retainAll(names);
		this.attempts.keySet().retainAll(targets);
		targets.forEach((target) -> dial(target, this.attempts.computeIfAbsent(target, (key) -> new Attempts())));
	}

	/**
	 * The node at each address of a host is named after that address, or after the host.
	 */
	private List<Target> resolve(NodeName name) {
		if (IpLiteral.parse(name.host()) != null) {
			return List.of(new Target(List.of(name), IpLiteral.parse(name.host())));
		}
		List<Target> targets = new ArrayList<>();
		try {
			for (InetAddress address : this.settings.transport().lookUp(name.host())) {
				String byAddress = name.localPart() + "@" + IpLiteral.format(address);
				targets.add(new Target(
						NodeName.isValid(byAddress) ? List.of(NodeName.of(byAddress), name) : List.of(name), address));
			}
		}
		catch (UnknownHostException ex) {
			// The attempt reports that
			targets.add(new Target(List.of(name), null));
		}
		return targets;
	}

	/**
	 * Every BEAM node with the key is asked, so that the named ones may go away.
	 */
	private void askForNodes(NodeLink link) {
		if (!link.sendsMetadata() && !link.cookie().isWellKnown()) {
			this.node.call(link.node(), "rex", LIST_NODES, CALL_TIMEOUT)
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

	private void dial(Target target, Attempts attempts) {
		if (attempts.made >= QUICK_ATTEMPTS) {
			report(target, attempts);
			if (++attempts.rounds % QUICK_ATTEMPTS != 0) {
				return;
			}
		}
		NodeName name = target.names().get((int) (attempts.made++ % target.names().size()));
		InetAddress address = target.address();
		this.failures.putIfAbsent(name, "");
		this.node.connect(name,
				(address != null) ? Destination.at(address).guessed(!this.wasLinked.test(name, address)) : null);
	}

	private void report(Target target, Attempts attempts) {
		List<String> causes = target.names()
			.stream()
			.map((name) -> this.failures.getOrDefault(name, ""))
			.filter((cause) -> !cause.isEmpty())
			.distinct()
			.toList();
		if (!attempts.reported && !causes.isEmpty()) {
			attempts.reported = true;
			this.logger.warn("Cannot link with %s, found through macula.gossip.erlang-nodes; still trying: %s"
				.formatted(target.names().get(0), String.join("; or ", causes)));
		}
	}

	/**
	 * One node to link with.
	 *
	 * @param names the names that it may have, which are tried in turn
	 * @param address its address, or {@code null} for the host in its name
	 */
	private record Target(List<NodeName> names, @Nullable InetAddress address) {
	}

	private static final class Attempts {

		private long made;

		private long rounds;

		private boolean reported;

	}

}
