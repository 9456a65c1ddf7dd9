package io.macula.gossip.cache.eviction;

import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.broadcast.order.Transactions;
import io.macula.gossip.cache.key.KeyPattern;
import io.macula.gossip.cache.key.UnreadableKeyException;
import io.macula.gossip.cache.marks.GuardedStore;
import io.macula.gossip.support.logging.LogText;
import org.jspecify.annotations.Nullable;

/**
 * Sends this instance's changes as evictions. In a transaction, that happens when it
 * ends. A rollback does not prove that nothing has changed, because an inner transaction
 * may have committed. Thread-safe.
 */
public final class EvictionSender {

	private static final long HOLD_MILLIS = 50;

	private final Broadcast broadcast;

	private final OrderedEvictions order;

	private final EvictionQueues queues;

	private final ScheduledExecutorService timer;

	private final Supplier<Boolean> reactiveTransactions;

	EvictionSender(Broadcast broadcast, OrderedEvictions order, EvictionQueues queues, ScheduledExecutorService timer,
			Supplier<Boolean> reactiveTransactions) {
		this.broadcast = broadcast;
		this.order = order;
		this.queues = queues;
		this.timer = timer;
		this.reactiveTransactions = reactiveTransactions;
	}

	/**
	 * Send an eviction that has been made here. After a transaction it is made again,
	 * because a reader may have cached the old row meanwhile.
	 * @param key the key, or {@code null} for all
	 * @param stores the covered stores that have changed
	 * @param reactive holds the evictions of a reactive method
	 */
	public void evicted(String cache, @Nullable Object key, List<GuardedStore> stores,
			@Nullable ReactiveEvictions reactive) {
		Item item = item(cache, key);
		afterCompletion(cache, reactive, () -> {
			send(item);
			if (reactive != null || Transactions.isCompleted()) {
				stores.forEach((store) -> drop(store, key));
			}
		});
	}

	/**
	 * Send the eviction of an entry that has a new value here. After a transaction that
	 * entry is dropped if it may hold the old row instead.
	 * @param puts the put in each covered store
	 */
	public void replaced(String cache, Object key, List<Replacement> puts, @Nullable ReactiveEvictions reactive) {
		afterCompletion(cache, reactive, replacement(cache, key, puts, reactive != null));
	}

	/**
	 * Like {@link #replaced}, for a put that the thread's next one may show to be a fill.
	 * @param fill tells whether that has happened
	 */
	public void replacedUnless(Replacement put, BooleanSupplier fill) {
		String cache = put.store().cache().getName();
		if (Transactions.isActive()) {
			Runnable replacement = replacement(cache, put.key(), List.of(put), false);
			afterCompletion(cache, null, () -> runUnless(fill, replacement));
			return;
		}
		Item item = item(cache, put.key());
		if (this.order.hold(() -> runUnless(fill, () -> transmit(item)))) {
			try {
				this.timer.schedule(this.order::sendHeld, HOLD_MILLIS, TimeUnit.MILLISECONDS);
			}
			catch (RejectedExecutionException | Error ex) {
				this.order.sendHeld();
			}
		}
	}

	private static void runUnless(BooleanSupplier condition, Runnable action) {
		if (!condition.getAsBoolean()) {
			action.run();
		}
	}

	private Runnable replacement(String cache, Object key, List<Replacement> puts, boolean reactive) {
		Item item = item(cache, key);
		return () -> {
			send(item);
			if (reactive || Transactions.isCompleted()) {
				puts.forEach(this::commit);
			}
		};
	}

	private void commit(Replacement put) {
		if (!put.commit()) {
			drop(put.store(), put.key());
		}
	}

	/**
	 * Drop an entry from memory and send its eviction, although the method that changes
	 * it has not ended.
	 * @param key the key, or {@code null} for all
	 */
	public void evictEarly(GuardedStore store, @Nullable Object key) {
		Item item = item(store.cache().getName(), key);
		this.order.afterCompletion(() -> {
			send(item);
			drop(store, key);
		});
	}

	private void afterCompletion(String cache, @Nullable ReactiveEvictions reactive, Runnable send) {
		if (reactive != null) {
			reactive.execute(() -> Transactions.afterCompletion(send));
		}
		else if (!this.order.afterCompletion(send) && this.reactiveTransactions.get()) {
			limitation(
					"An eviction from the cache '%s' was sent at once. If it is part of a reactive transaction, that is before the commit: put @CacheEvict on a method that returns a Mono or Flux, or is a suspend function."
						.formatted(cache));
		}
	}

	/**
	 * Plain Spring does nothing at this point, so the caller must not wait for a load.
	 */
	private void drop(GuardedStore store, @Nullable Object key) {
		if (!store.drop(key)) {
			this.queues.add(List.of(store.cache()), EvictionQueues.ALL);
		}
	}

	private void send(Item item) {
		this.order.sendHeld();
		transmit(item);
	}

	private void transmit(Item item) {
		this.broadcast.send(item, this.order.audience())
			.thenAccept((receipt) -> receipt.unreachable().forEach(this::warnOfUnreachable));
	}

	private Item item(String cache, @Nullable Object key) {
		try {
			return new Item(cache, (key != null) ? KeyPattern.encode(key) : EvictionQueues.ALL);
		}
		catch (UnreadableKeyException ex) {
			limitation(ex.warningFor(cache));
		}
		catch (IllegalArgumentException ex) {
			limitation("Evictions clear the whole cache '%s' on other instances, because %s. %s".formatted(cache,
					LogText.messageOf(ex), KeyPattern.ADVICE));
		}
		return new Item(cache, EvictionQueues.ALL);
	}

	void limitation(String message) {
		if (!this.broadcast.isStandalone()) {
			this.broadcast.statistics().limitation(message);
		}
	}

	private void warnOfUnreachable(NodeName node) {
		this.broadcast.statistics()
			.warn("unreachable", node.value(),
					"A cache eviction did not reach %s. If its link was lost, or either node was overloaded, it clears its caches. If it lacks macula.gossip.cache.names, its entries stay until they expire."
						.formatted(node));
	}

}
