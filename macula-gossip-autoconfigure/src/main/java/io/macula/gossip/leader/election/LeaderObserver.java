package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.Term;
import org.jspecify.annotations.Nullable;

/**
 * Finds the leader for an instance that is no candidate. It sends no claim, so candidates
 * of no release count it. Polled by one thread at a time, and read on any.
 */
final class LeaderObserver {

	/**
	 * Asks a candidate whether it is the leader.
	 */
	static final AtomTerm QUERY = AtomTerm.of("leading");

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private final Function<NodeName, CompletableFuture<@Nullable Term>> query;

	private final Set<NodeName> leaders = new ConcurrentSkipListSet<>();

	private @Nullable Long polledAt;

	LeaderObserver(Function<NodeName, CompletableFuture<@Nullable Term>> query) {
		this.query = query;
	}

	void poll(Collection<NodeName> instances, long now) {
		this.leaders.retainAll(instances);
		if (this.polledAt != null && now - this.polledAt < INTERVAL.toNanos()) {
			return;
		}
		this.polledAt = now;
		for (NodeName node : instances) {
			this.query.apply(node).whenComplete((response, failure) -> {
				if (AtomTerm.TRUE.equals(response)) {
					this.leaders.add(node);
				}
				else {
					this.leaders.remove(node);
				}
			});
		}
	}

	@Nullable NodeName leader() {
		return this.leaders.stream().findFirst().orElse(null);
	}

}
