package io.macula.gossip.cache.eviction;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.broadcast.order.Position;

/**
 * Implements {@code ClusterCaches.flush()}: asks the other instances to confirm that they
 * have applied this one's evictions, and answers their requests. One round of calls is
 * pending at a time, and all who ask meanwhile share the next. Thread-safe.
 */
final class Flushes {

	/** Responds {@code true} once the caller's evictions have been applied. */
	private static final String PROCESS = "macula_gossip_flush";

	private static final Duration TIMEOUT = EvictionProgress.TIMEOUT.plusSeconds(1);

	private final Broadcast broadcast;

	private final OrderedEvictions evictions;

	private Set<CompletableFuture<List<NodeName>>> waiting = ConcurrentHashMap.newKeySet();

	private boolean calling;

	private volatile boolean open;

	Flushes(Broadcast broadcast, OrderedEvictions evictions) {
		this.broadcast = broadcast;
		this.evictions = evictions;
	}

	void open() {
		this.broadcast.node().messenger().ifPresent((messenger) -> {
			messenger.register(PROCESS, (message) -> this.evictions.awaitRemoval(message.node(),
					Position.parse(Objects.requireNonNull(message.body(String.class)))));
			this.open = true;
		});
	}

	void close() {
		if (this.open) {
			this.broadcast.cluster().getMessenger().unregister(PROCESS);
		}
	}

	CompletableFuture<List<NodeName>> flush() {
		this.evictions.sendOwed();
		if (this.evictions.count() == 0 || !hasOthers()) {
			return CompletableFuture.completedFuture(List.of());
		}
		CompletableFuture<List<NodeName>> result = new CompletableFuture<>();
		Set<CompletableFuture<List<NodeName>>> round;
		boolean first;
		synchronized (this) {
			round = this.waiting;
			round.add(result);
			first = !this.calling;
			this.calling = true;
		}
		result.whenComplete((nodes, failure) -> round.remove(result));
		if (first) {
			nextRound();
		}
		return result;
	}

	private void nextRound() {
		Set<CompletableFuture<List<NodeName>>> round;
		synchronized (this) {
			round = this.waiting;
			this.calling = !round.isEmpty();
			if (!this.calling) {
				return;
			}
			this.waiting = ConcurrentHashMap.newKeySet();
		}
		String position = this.evictions.position().text();
		this.broadcast.confirmSoon();
		Set<NodeName> behind = ConcurrentHashMap.newKeySet();
		CompletableFuture
			.allOf(others().map((node) -> ask(node, position, behind)).toArray(CompletableFuture<?>[]::new))
			.thenRun(() -> {
				List<NodeName> nodes = List.copyOf(behind);
				round.forEach((result) -> this.broadcast.callbacks().execute(() -> result.complete(nodes)));
				nextRound();
			});
	}

	@SuppressWarnings("NullAway") // JDK 17 does not read the core's type annotations
	private CompletableFuture<?> ask(NodeName node, String position, Set<NodeName> behind) {
		return CompletableFuture.completedFuture(node)
			.thenCompose((target) -> this.broadcast.node().call(target, PROCESS, position, Object.class, TIMEOUT))
			.handle((applied, failure) -> Boolean.TRUE.equals(applied) || behind.add(node));
	}

	boolean hasOthers() {
		return others().findAny().isPresent();
	}

	private Stream<NodeName> others() {
		GossipClusterService cluster = this.broadcast.cluster();
		return cluster.getTrustedNodes()
			.stream()
			.filter((node) -> this.evictions.audience().includes(node.application())
					&& !node.name().equals(cluster.getNodeName()))
			.map(GossipNode::name);
	}

}
