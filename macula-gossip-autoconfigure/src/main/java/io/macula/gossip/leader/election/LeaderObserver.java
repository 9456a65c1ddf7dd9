package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.Term;
import org.jspecify.annotations.Nullable;

/**
 * Finds the leader for an instance that is no candidate. It sends no claim, so candidates
 * of no release count it. While it knows the leader, it asks only that. Polled by one
 * thread at a time, and read on any.
 */
final class LeaderObserver {

	/**
	 * Asks a candidate whether it is the leader.
	 */
	static final AtomTerm QUERY = AtomTerm.of("leading");

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	/** How long a leader that has stepped down is kept while the others are asked. */
	private static final Duration SUCCESSOR_TIMEOUT = Duration.ofMillis(200);

	private final Function<NodeName, CompletableFuture<@Nullable Term>> query;

	private final Set<NodeName> leaders = new ConcurrentSkipListSet<>();

	private long polledAt = System.nanoTime() - INTERVAL.toNanos();

	LeaderObserver(Function<NodeName, CompletableFuture<@Nullable Term>> query) {
		this.query = query;
	}

	void poll(Collection<NodeName> instances, long now) {
		this.leaders.retainAll(instances);
		if (now - this.polledAt < INTERVAL.toNanos()) {
			return;
		}
		this.polledAt = now;
		List<NodeName> known = List.copyOf(this.leaders);
		if (known.isEmpty()) {
			instances.forEach(this::ask);
		}
		known.forEach((leader) -> confirm(leader, instances));
	}

	private void confirm(NodeName leader, Collection<NodeName> instances) {
		this.query.apply(leader).whenComplete((response, failure) -> {
			if (!AtomTerm.TRUE.equals(response)) {
				CompletableFuture
					.allOf(instances.stream()
						.filter((node) -> !node.equals(leader))
						.map(this::ask)
						.toArray(CompletableFuture[]::new))
					.orTimeout(SUCCESSOR_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
					.whenComplete((answered, timeout) -> this.leaders.remove(leader));
			}
		});
	}

	private CompletableFuture<?> ask(NodeName node) {
		return this.query.apply(node).thenAccept((response) -> {
			if (AtomTerm.TRUE.equals(response)) {
				this.leaders.add(node);
			}
		});
	}

	@Nullable NodeName leader() {
		return this.leaders.stream().findFirst().orElse(null);
	}

}
