package io.macula.gossip.cache.eviction;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.broadcast.order.DeferredSends;
import io.macula.gossip.broadcast.order.Evictions;
import io.macula.gossip.broadcast.order.Position;
import io.macula.gossip.broadcast.order.Transactions;
import io.macula.gossip.feature.Audience;
import org.jspecify.annotations.Nullable;

/**
 * Keeps events behind the evictions that precede them. Before an event is sent, it sends
 * the evictions that still wait for a method or a transaction to end. On the receiver, it
 * lets the event wait until they are applied. Thread-safe.
 */
final class OrderedEvictions implements Evictions {

	/** The sends that wait for the end of this thread's transactions. */
	private static final ThreadLocal<Set<Consumer<Boolean>>> owed = ThreadLocal
		.withInitial(() -> Collections.synchronizedSet(new LinkedHashSet<>()));

	private final Broadcast broadcast;

	private final Audience instances;

	private final EvictionProgress progress;

	OrderedEvictions(Broadcast broadcast, Audience instances, EvictionProgress progress) {
		this.broadcast = broadcast;
		this.instances = instances;
		this.progress = progress;
	}

	/**
	 * Send an eviction when the transaction ends, and also before an event that the
	 * transaction publishes earlier.
	 * @param send takes whether the transaction has been committed
	 * @return whether there is a transaction
	 */
	boolean afterCompletion(Consumer<Boolean> send) {
		if (!Transactions.isActive()) {
			send.accept(false);
			return false;
		}
		Set<Consumer<Boolean>> sends = owed.get();
		sends.add(send);
		return Transactions.afterOutcome((committed) -> {
			sends.remove(send);
			send.accept(committed);
		});
	}

	@Override
	public Audience audience() {
		return this.instances;
	}

	@Override
	public void sendOwed() {
		CachedCall.evictEarly();
		if (Transactions.isActive()) {
			List<Consumer<Boolean>> sends = List.copyOf(owed.get());
			owed.get().clear();
			sends.forEach((send) -> send.accept(false));
		}
	}

	@Override
	public @Nullable DeferredSends awaitingResult() {
		return CachedCall.awaitingResult();
	}

	@Override
	public long count() {
		return this.broadcast.count();
	}

	@Override
	public Position position() {
		return this.broadcast.position(this.instances);
	}

	@Override
	public boolean await(NodeName sender, Position position, long arrivedAt) {
		return !isForThisInstance(position) || this.progress.await(sender, position, arrivedAt, true);
	}

	/**
	 * Wait for a limited time until the entries of another node's evictions are gone from
	 * every store.
	 */
	boolean awaitRemoval(NodeName sender, Position position) {
		return !isForThisInstance(position) || this.progress.await(sender, position, System.nanoTime(), false);
	}

	private boolean isForThisInstance(Position position) {
		return position.application().equals(this.instances.application());
	}

}
