package io.macula.gossip.test;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * The endpoints of the network and the links between them. Endpoints are notified of
 * changes in order, on one thread. Thread-safe.
 */
final class LinkTable {

	private final Map<Endpoint, Set<Endpoint>> links = new LinkedHashMap<>();

	private final Executor notifier;

	LinkTable(Executor notifier) {
		this.notifier = notifier;
	}

	/**
	 * Add a service that has started, and link every live simulated node to it.
	 */
	synchronized void add(MemoryLinks service, Runnable added) {
		this.links.put(service, new LinkedHashSet<>());
		this.notifier.execute(added);
		for (Endpoint other : List.copyOf(this.links.keySet())) {
			if (other instanceof GossipTestNode && other.isAlive()) {
				link(other, service);
			}
		}
	}

	/**
	 * Add a simulated node, and link it to every running service.
	 */
	synchronized void add(GossipTestNode node) {
		this.links.put(node, new LinkedHashSet<>());
		for (Endpoint other : List.copyOf(this.links.keySet())) {
			if (other instanceof MemoryLinks && other.isAlive()) {
				link(node, other);
			}
		}
	}

	synchronized void remove(Endpoint endpoint, String reason) {
		for (Endpoint other : peers(endpoint)) {
			unlink(endpoint, other.name(), reason, "the other node closed the link");
		}
		this.links.remove(endpoint);
	}

	synchronized void connect(Endpoint from, NodeName to, Consumer<String> failed) {
		if (peer(from, to) != null) {
			return;
		}
		Endpoint other = this.links.keySet()
			.stream()
			.filter((candidate) -> candidate != from && candidate.name().equals(to))
			.findFirst()
			.orElse(null);
		if (other == null || !other.isAlive()) {
			this.notifier
				.execute(() -> failed.accept("the node is not on this in-memory network, or does not respond"));
		}
		else if (!other.accepts(from)) {
			this.notifier.execute(() -> failed.accept("the cookies differ"));
		}
		else {
			link(from, other);
		}
	}

	synchronized void unlink(Endpoint from, NodeName to, String reason, String reasonThere) {
		Endpoint other = peer(from, to);
		if (other != null) {
			linksOf(from).remove(other);
			linksOf(other).remove(from);
			this.notifier.execute(() -> from.linkDown(other, reason));
			this.notifier.execute(() -> other.linkDown(from, reasonThere));
		}
	}

	synchronized boolean probe(Endpoint from, NodeName to, Runnable onResponse) {
		Endpoint other = peer(from, to);
		if (other != null && other.isAlive()) {
			this.notifier.execute(onResponse);
		}
		return other != null;
	}

	/**
	 * Deliver a node's metadata, unless its link has closed.
	 */
	synchronized void deliverMetadata(Endpoint to, NodeName from, Runnable delivery) {
		if (peer(to, from) != null) {
			this.notifier.execute(delivery);
		}
	}

	synchronized @Nullable Endpoint peer(Endpoint from, NodeName to) {
		return linksOf(from).stream().filter((other) -> other.name().equals(to)).findFirst().orElse(null);
	}

	synchronized List<Endpoint> peers(Endpoint endpoint) {
		return List.copyOf(linksOf(endpoint));
	}

	/**
	 * Return the simulated nodes.
	 */
	synchronized List<GossipTestNode> nodes() {
		List<GossipTestNode> nodes = new ArrayList<>();
		for (Endpoint endpoint : this.links.keySet()) {
			if (endpoint instanceof GossipTestNode node) {
				nodes.add(node);
			}
		}
		return nodes;
	}

	private void link(Endpoint from, Endpoint to) {
		linksOf(from).add(to);
		linksOf(to).add(from);
		this.notifier.execute(() -> to.linkUp(from));
		this.notifier.execute(() -> from.linkUp(to));
	}

	private Set<Endpoint> linksOf(Endpoint endpoint) {
		return this.links.getOrDefault(endpoint, new LinkedHashSet<>());
	}

}
