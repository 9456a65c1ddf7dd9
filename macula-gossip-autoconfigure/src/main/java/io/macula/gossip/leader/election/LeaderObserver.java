package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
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

	private final Function<NodeName, CompletableFuture<@Nullable Term>> query;

	private final Set<NodeName> leaders = new ConcurrentSkipListSet<>();

	/** Whether a leader has stepped down, so that the next poll must not wait. */
	private final AtomicBoolean replaced = new AtomicBoolean();

	private long polledAt = System.nanoTime() - INTERVAL.toNanos();

	LeaderObserver(Function<NodeName, CompletableFuture<@Nullable Term>> query) {
		this.query = query;
	}

	void poll(Collection<NodeName> instances, long now) {
		this.leaders.retainAll(instances);
		if (!this.replaced.getAndSet(false) && now - this.polledAt < INTERVAL.toNanos()) {
			return;
		}
		this.polledAt = now;
		for (NodeName node : this.leaders.isEmpty() ? instances : List.copyOf(this.leaders)) {
			this.query.apply(node).whenComplete((response, failure) -> {
				if (AtomTerm.TRUE.equals(response)) {
					this.leaders.add(node);
				}
				else if (this.leaders.remove(node)) {
					this.replaced.set(true);
				}
			});
		}
	}

	@Nullable NodeName leader() {
		return this.leaders.stream().findFirst().orElse(null);
	}

}
