package io.macula.gossip.beam;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

import io.macula.gossip.GossipMessage;
import io.macula.gossip.GossipMessageHandler;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.receive.SenderTrust;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.feature.FeatureNode;
import org.jspecify.annotations.Nullable;

/**
 * This node's part in the {@code pg} scope of Phoenix.PubSub. It tells other nodes which
 * groups it has joined, and learns theirs. Thread-safe.
 * <p>
 * A scope greets only visible nodes, and only when it or the node starts. So this node
 * greets BEAM nodes in every round, which also finds a scope that has restarted.
 */
final class PgScope implements GossipMessageHandler {

	static final String NAME = "Elixir.Phoenix.PubSub";

	static final int MAX_GROUPS = 4096;

	private static final AtomTerm DISCOVER = AtomTerm.of("discover");

	private static final AtomTerm SYNC = AtomTerm.of("sync");

	private final FeatureNode cluster;

	private final SenderTrust trust;

	private final PubSubPool pool;

	private final Runnable synced;

	private final DisconnectTimers timers;

	private final Map<NodeName, Set<String>> groups = new ConcurrentHashMap<>();

	PgScope(FeatureNode cluster, SenderTrust trust, PubSubPool pool, Runnable synced) {
		this.synced = synced;
		this.cluster = cluster;
		this.trust = trust;
		this.pool = pool;
		this.timers = new DisconnectTimers(cluster);
	}

	/**
	 * Greet every BEAM node, and forget the nodes that are gone.
	 */
	void round() {
		List<NodeName> nodes = otherNodes();
		this.groups.keySet()
			.removeIf((node) -> !nodes.contains(node) && this.cluster.service().getNode(node).isEmpty());
		beamNodes().forEach(this::discover);
		this.groups.keySet().forEach(this::renewTimer);
	}

	/**
	 * Only a member of a group can block the senders. The scope has no pid after it has
	 * left.
	 */
	private synchronized void renewTimer(NodeName node) {
		if (isBeamNode(node) && !this.pool.joinedGroups().isEmpty() && pid(NAME) != null) {
			this.timers.renew(node);
		}
	}

	/**
	 * Keep the links when the rounds end. Called after this handler is unregistered.
	 */
	synchronized void leave() {
		if (!this.pool.joinedGroups().isEmpty()) {
			beamNodes().forEach(this.timers::cancel);
		}
	}

	List<NodeName> beamNodes() {
		return otherNodes().stream().filter(this::isBeamNode).toList();
	}

	List<NodeName> otherNodes() {
		NodeName self = this.cluster.service().getNodeName();
		return this.cluster.service()
			.getTrustedNodes()
			.stream()
			.map(GossipNode::name)
			.filter((node) -> !node.equals(self))
			.toList();
	}

	void discover(NodeName node) {
		Term pid = pid(NAME);
		if (pid != null) {
			this.cluster.service().getMessenger().send(node, NAME, TupleTerm.of(DISCOVER, pid));
		}
	}

	void forget(NodeName node) {
		this.groups.remove(node);
	}

	boolean hasReportedGroups(NodeName node) {
		return this.groups.containsKey(node);
	}

	/**
	 * Return the groups that a node has joined.
	 */
	Set<String> groupsOf(NodeName node) {
		return this.groups.getOrDefault(node, Set.of());
	}

	boolean isBeamNode(NodeName node) {
		return this.cluster.isBeamNode(node);
	}

	@Override
	public @Nullable Object handle(GossipMessage message) {
		NodeName node = message.node();
		if (!this.trust.includes(node) || !(message.body(Term.class) instanceof TupleTerm tuple) || tuple.size() < 2) {
			return null;
		}
		if (tuple.get(0).equals(DISCOVER)) {
			renewTimer(node);
			sync(node);
			if (!hasReportedGroups(node)) {
				discover(node);
			}
		}
		else if (tuple.get(0).equals(SYNC) && tuple.size() > 2 && tuple.get(2) instanceof ListTerm joined) {
			Set<String> reported = names(joined);
			if (!reported.equals(this.groups.put(node, reported)) && isBeamNode(node)) {
				// No other node needs to know, because each broadcasts within its own
				// pool
				this.pool.include(reported);
				renewTimer(node);
				sync(node);
			}
			this.synced.run();
		}
		else if (isBeamNode(node)) {
			// A join or a leave; the response has the whole state
			discover(node);
		}
		return null;
	}

	private void sync(NodeName node) {
		Term scope = pid(NAME);
		List<Term> joined = new ArrayList<>();
		for (String group : this.pool.joinedGroups()) {
			Term member = pid(group);
			if (member != null) {
				joined.add(TupleTerm.of(AtomTerm.of(group), ListTerm.of(member)));
			}
		}
		if (scope != null) {
			this.cluster.service().getMessenger().cast(node, NAME, TupleTerm.of(SYNC, scope, ListTerm.of(joined)));
		}
	}

	private static Set<String> names(ListTerm joined) {
		Set<String> names = new TreeSet<>();
		for (Term entry : joined.elements()) {
			if (names.size() < MAX_GROUPS && entry instanceof TupleTerm group && group.size() == 2
					&& group.get(0) instanceof AtomTerm name) {
				names.add(name.name());
			}
		}
		return names;
	}

	private @Nullable Term pid(String process) {
		return (this.cluster.processes().map((directory) -> directory.pid(process)).orElse(null) instanceof Term pid)
				? pid : null;
	}

}
