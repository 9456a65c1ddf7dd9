package io.macula.gossip.cache.eviction;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.Audience;
import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.broadcast.DeferredSends;
import io.macula.gossip.broadcast.Evictions;
import io.macula.gossip.broadcast.Position;
import io.macula.gossip.broadcast.Transactions;
import org.jspecify.annotations.Nullable;

/**
 * Shows the evictions to the events that must follow them. Thread-safe.
 */
final class OrderedEvictions implements Evictions {

	/** The sends that wait for the end of this thread's transactions. */
	private static final ThreadLocal<Set<Runnable>> owed = ThreadLocal
		.withInitial(() -> Collections.synchronizedSet(new LinkedHashSet<>()));

	private final Broadcast broadcast;

	private final Audience instances;

	private final EvictionProgress progress;

	/**
	 * Whether an eviction of this instance has been queued, and no event has waited
	 * since.
	 */
	private final AtomicBoolean ownQueued = new AtomicBoolean();

	OrderedEvictions(Broadcast broadcast, Audience instances, EvictionProgress progress) {
		this.broadcast = broadcast;
		this.instances = instances;
		this.progress = progress;
	}

	/**
	 * Send an eviction when the transaction ends, and also before an event that the
	 * transaction publishes earlier.
	 * @return whether there is a transaction
	 */
	boolean afterCompletion(Runnable send) {
		if (!Transactions.isActive()) {
			return Transactions.afterCompletion(send);
		}
		Set<Runnable> sends = owed.get();
		sends.add(send);
		return Transactions.afterCompletion(() -> {
			sends.remove(send);
			send.run();
		});
	}

	void ownQueued() {
		this.ownQueued.set(true);
	}

	@Override
	public Audience audience() {
		return this.instances;
	}

	@Override
	public void sendOwed() {
		CachedCall.evictEarly();
		if (Transactions.isActive()) {
			List<Runnable> sends = List.copyOf(owed.get());
			owed.get().clear();
			sends.forEach(Runnable::run);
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
		return !position.application().equals(this.instances.application()) || this.progress.await(sender, position);
	}

	@Override
	public void awaitOwn() {
		if (this.ownQueued.getAndSet(false)) {
			this.progress.awaitOwn();
		}
	}

}
