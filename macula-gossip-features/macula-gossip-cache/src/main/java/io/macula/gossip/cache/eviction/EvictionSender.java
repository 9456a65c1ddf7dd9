package io.macula.gossip.cache.eviction;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.broadcast.order.Transactions;
import io.macula.gossip.cache.digest.ValueDigest;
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

	/** The header of an eviction that has the digest of the new value. */
	static final String DIGEST = "digest";

	private final Broadcast broadcast;

	private final OrderedEvictions order;

	private final EvictionQueues queues;

	private final Supplier<Boolean> reactiveTransactions;

	EvictionSender(Broadcast broadcast, OrderedEvictions order, EvictionQueues queues,
			Supplier<Boolean> reactiveTransactions) {
		this.broadcast = broadcast;
		this.order = order;
		this.queues = queues;
		this.reactiveTransactions = reactiveTransactions;
	}

	/**
	 * Send an eviction that has been made here. After a transaction it is made again,
	 * because a reader may have cached the old row meanwhile. The transaction's own later
	 * put stays.
	 * @param key the key, or {@code null} for all
	 * @param stores the covered stores that have changed
	 * @param reactive holds the evictions of a reactive method
	 */
	public void evicted(String cache, @Nullable Object key, List<GuardedStore> stores,
			@Nullable ReactiveEvictions reactive) {
		Item item = item(cache, key);
		long position = this.queues.log().position();
		afterCompletion(cache, reactive, (committed) -> {
			send(item);
			if (reactive != null || Transactions.isCompleted()) {
				stores.forEach((store) -> drop(store, key, position));
			}
		});
	}

	/**
	 * Send the eviction of an entry that has a new value here. After a transaction that
	 * entry is dropped if it may hold the old row instead, or one that was rolled back.
	 * @param puts the put in each covered store
	 */
	public void replaced(String cache, Object key, List<Replacement> puts, @Nullable ReactiveEvictions reactive) {
		replaced(item(cache, key), () -> null, puts, reactive);
	}

	/**
	 * Like {@link #replaced}, but an instance that holds an equal value keeps it.
	 * @param digest that of the value when it was put, if it has one
	 */
	public void put(String cache, Object key, @Nullable Object value, @Nullable String digest, List<Replacement> puts) {
		// The transaction may change the object after its put
		boolean deferred = digest != null && Transactions.isActive();
		replaced(item(cache, key), () -> (!deferred || Objects.equals(digest, ValueDigest.of(value))) ? digest : null,
				puts, null);
	}

	private void replaced(Item item, Supplier<@Nullable String> digests, List<Replacement> puts,
			@Nullable ReactiveEvictions reactive) {
		afterCompletion(item.name(), reactive, (committed) -> {
			String digest = digests.get();
			send((digest != null) ? new Item(item.name(), item.payload(), Map.of(DIGEST, digest)) : item);
			if (reactive != null || Transactions.isCompleted()) {
				puts.stream()
					.filter((put) -> !put.commit(digest) || !(committed || reactive != null))
					.forEach((put) -> drop(put.store(), put.key(), Long.MAX_VALUE));
			}
		});
	}

	/**
	 * Drop an entry from memory and send its eviction, although the method that changes
	 * it has not ended.
	 * @param key the key, or {@code null} for all
	 */
	public void evictEarly(GuardedStore store, @Nullable Object key) {
		Item item = item(store.cache().getName(), key);
		this.order.afterCompletion((committed) -> {
			send(item);
			drop(store, key, Long.MAX_VALUE);
		});
	}

	private void afterCompletion(String cache, @Nullable ReactiveEvictions reactive, Consumer<Boolean> send) {
		if (reactive != null) {
			reactive.add(() -> Transactions.afterCompletion(() -> send.accept(false)));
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
	private void drop(GuardedStore store, @Nullable Object key, long position) {
		if (!store.drop(key, position)) {
			this.queues.add(List.of(store.cache()), EvictionQueues.ALL, null);
		}
	}

	private void send(Item item) {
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
