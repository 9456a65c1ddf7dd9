package io.macula.gossip.beam;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.support.logging.LogText;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Explains why this node misses broadcasts: its settings differ from those of the BEAM
 * nodes, or it is not linked with all of them. Thread-safe.
 */
final class PubSubWarnings {

	private static final Log logger = LogFactory.getLog(PhoenixPubSub.class);

	/**
	 * A node that is starting links and joins its groups one by one, so a warning is
	 * logged only when it has lasted for this many rounds.
	 */
	private static final int ROUNDS = 6;

	/**
	 * The same for missing nodes once a listed one has linked, because a rollout replaces
	 * them.
	 */
	private static final int ROLLOUT_ROUNDS = 90;

	private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

	private final FeatureNode cluster;

	private final PubSubName name;

	private final PgScope scope;

	/**
	 * The nodes with this PubSub that each linked BEAM node knows.
	 */
	private final Map<NodeName, List<String>> known = new ConcurrentHashMap<>();

	/**
	 * Used by the thread that runs the rounds.
	 */
	private final Map<String, Long> ages = new HashMap<>();

	/** Whether {@code erlang-nodes} is set. */
	private final boolean nodesListed;

	/** Whether a BEAM node has been linked. */
	private boolean hasWorked;

	PubSubWarnings(FeatureNode cluster, PubSubName name, PgScope scope, boolean nodesListed) {
		this.nodesListed = nodesListed;
		this.cluster = cluster;
		this.name = name;
		this.scope = scope;
	}

	List<String> list() {
		return Stream.concat(wrongSettings().stream(), missingNodes().stream()).toList();
	}

	private List<String> wrongSettings() {
		return this.name.compare(this.scope.beamNodes().stream().map(this.scope::groupsOf).toList());
	}

	private List<String> missingNodes() {
		List<NodeName> remote = this.scope.beamNodes();
		List<String> warnings = new ArrayList<>();
		if (this.cluster.service().isRunning() && this.cluster.processes().isEmpty()) {
			warnings.add(
					"Phoenix.PubSub cannot join through the messenger of this GossipClusterService bean. Let getMessenger() return that of the service which the builder has built.");
		}
		else if (remote.isEmpty() && this.cluster.service().isRunning() && !this.cluster.isStandalone()) {
			warnings.add("macula.gossip.phoenix.pubsub is set, but no Elixir node is linked. " + (this.nodesListed
					? "Check that the listed nodes are running; the log says why they do not link."
					: "Name one in macula.gossip.erlang-nodes, and set macula.gossip.distribution.cookie to its cookie."));
		}
		Set<String> missing = new TreeSet<>();
		remote.forEach((node) -> missing.addAll(this.known.getOrDefault(node, List.of())));
		this.cluster.service().getTrustedNodes().forEach((node) -> missing.remove(node.name().value()));
		if (!missing.isEmpty()) {
			warnings.add(
					"%s also runs on %s. This node is not linked with those nodes, so it misses their broadcasts and their subscribers. %s that this node can reach them."
						.formatted(this.name.name(), LogText.sanitize(missing.toString()),
								this.nodesListed ? "Check" : "Set macula.gossip.erlang-nodes, and check"));
		}
		return warnings;
	}

	void round() {
		List<String> warnings = list();
		this.ages.keySet().retainAll(warnings);
		this.hasWorked |= !this.scope.beamNodes().isEmpty();
		List<String> temporary = (this.nodesListed && this.hasWorked) ? missingNodes() : List.of();
		for (String warning : warnings) {
			if (this.ages.merge(warning, 1L, Long::sum) == (temporary.contains(warning) ? ROLLOUT_ROUNDS : ROUNDS)) {
				logger.warn(warning);
			}
		}
		List<NodeName> nodes = this.scope.beamNodes();
		this.known.keySet().retainAll(nodes);
		nodes.stream().filter((node) -> this.scope.groupsOf(node).contains(this.name.group(1))).forEach(this::ask);
	}

	private void ask(NodeName node) {
		Term request = TupleTerm.of(AtomTerm.of("call"), AtomTerm.of("pg"), AtomTerm.of("get_members"),
				ListTerm.of(AtomTerm.of(PgScope.NAME), AtomTerm.of(this.name.group(1))), AtomTerm.of("user"));
		this.cluster.service()
			.getMessenger()
			.call(node, "rex", request, Term.class, CALL_TIMEOUT)
			.thenAccept((members) -> this.known.put(node, nodesOf(members)));
	}

	private static List<String> nodesOf(@Nullable Term members) {
		return ((members instanceof ListTerm list) ? list.elements() : List.<Term>of()).stream()
			.filter(PidTerm.class::isInstance)
			.map((pid) -> ((PidTerm) pid).node().name())
			.toList();
	}

}
