package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.Term;
import org.jspecify.annotations.Nullable;

/**
 * Finds the leader for an instance that is no candidate. It sends no claim, so no
 * candidate counts it. While a leader responds, it asks no other instance. Polled by one
 * thread at a time, and read on any.
 */
public final class LeaderObserver {

	/**
	 * Asks a candidate whether it is the leader.
	 */
	public static final AtomTerm QUERY = AtomTerm.of("leading");

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private final Function<NodeName, CompletableFuture<@Nullable Term>> query;

	private final Set<NodeName> leaders = new ConcurrentSkipListSet<>();

	private final Set<NodeName> unanswered = ConcurrentHashMap.newKeySet();

	private volatile Collection<NodeName> instances = List.of();

	private @Nullable Long polledAt;

	public LeaderObserver(Function<NodeName, CompletableFuture<@Nullable Term>> query) {
		this.query = query;
	}

	void poll(Collection<NodeName> instances, long now) {
		this.instances = instances;
		boolean lost = this.leaders.retainAll(instances);
		boolean due = this.polledAt == null || now - this.polledAt >= INTERVAL.toNanos();
		if (due) {
			this.polledAt = now;
		}
		if (due || lost) {
			List<NodeName> known = List.copyOf(this.leaders);
			boolean settled = !lost && !known.isEmpty() && Collections.disjoint(this.unanswered, known);
			(settled ? known : instances).forEach(this::ask);
		}
	}

	private void ask(NodeName node) {
		this.unanswered.add(node);
		this.query.apply(node).whenComplete((response, failure) -> {
			this.unanswered.remove(node);
			if (AtomTerm.TRUE.equals(response)) {
				this.leaders.add(node);
			}
			else if (this.leaders.remove(node)) {
				this.instances.stream().filter((other) -> !other.equals(node)).forEach(this::ask);
			}
		});
	}

	@Nullable NodeName leader() {
		return this.leaders.stream().findFirst().orElse(null);
	}

}
