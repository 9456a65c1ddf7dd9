package io.macula.gossip.cache.eviction;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.Audience;
import io.macula.gossip.broadcast.Broadcast;
import io.macula.gossip.broadcast.ChannelPolicy;
import io.macula.gossip.broadcast.Item;
import io.macula.gossip.broadcast.Receiver;
import io.macula.gossip.broadcast.Transactions;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.cache.coverage.CacheCoverage;
import io.macula.gossip.cache.coverage.LocalCaches;
import io.macula.gossip.cache.coverage.UsedCaches;
import io.macula.gossip.cache.key.KeyPattern;
import io.macula.gossip.cache.key.UnreadableKeyException;
import io.macula.gossip.cache.store.CacheDecorators;
import io.macula.gossip.cache.store.CacheMemory;
import io.macula.gossip.cache.store.CacheStore;
import io.macula.gossip.cache.store.LocalChanges;
import io.macula.gossip.cache.store.StoreKey;
import io.macula.gossip.support.Advisory;
import io.macula.gossip.support.LogText;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.cache.Cache;
import org.springframework.util.Assert;

/**
 * Sends evictions to the other instances, and applies theirs. Whenever some may have been
 * lost, all caches are cleared.
 */
public final class BroadcastCaches implements Receiver.Positioned, SmartInitializingSingleton, DisposableBean {

	/**
	 * A new node may have been running on the other side of a partition, and a node that
	 * goes down may have had evictions to send. A stopping node's caches no longer
	 * matter.
	 */
	public static final ChannelPolicy POLICY = new ChannelPolicy("An eviction from the cache '%s'", "evictions",
			Set.of(ChannelPolicy.Option.COUNTS_EARLIER_ITEMS, ChannelPolicy.Option.REPORTS_DISCONNECTS));

	/**
	 * The registered name that responds {@code true} once the caller's evictions have
	 * been applied.
	 */
	public static final String FLUSH_PROCESS = "macula_gossip_flush";

	private static final Log logger = LogFactory.getLog(ClusterCaches.class);

	/**
	 * The last item of an instance that stops normally. An item's name is otherwise that
	 * of a cache, and an empty payload clears it.
	 */
	private static final Item STOPPING = new Item("", new byte[0]);

	private final Broadcast broadcast;

	private final LocalCaches caches;

	private final Audience instances;

	private final CacheActivity activity;

	private final EvictionQueues evictions;

	private final EvictionProgress progress;

	private final OrderedEvictions order;

	private final Flushes flushes;

	private final Supplier<Boolean> reactiveTransactions;

	/**
	 * The instances whose last item was {@link #STOPPING}. Used only by the channel's
	 * thread.
	 */
	private final Set<NodeName> stopping = new HashSet<>();

	/**
	 * The instances that have sent an item since they connected. Used only by the
	 * channel's thread.
	 */
	private final Set<NodeName> senders = new HashSet<>();

	public BroadcastCaches(Broadcast broadcast, LocalCaches caches, CacheActivity activity,
			@Nullable String application, Supplier<Boolean> reactiveTransactions) {
		this.reactiveTransactions = reactiveTransactions;
		this.broadcast = broadcast;
		this.caches = caches;
		this.activity = activity;
		this.instances = Audience.of(application);
		this.evictions = new EvictionQueues(broadcast.statistics(), activity);
		this.progress = new EvictionProgress(broadcast.cluster(), this.evictions, broadcast.statistics());
		this.order = new OrderedEvictions(broadcast, this.instances, this.progress);
		this.flushes = new Flushes(broadcast, this.order);
	}

	@Override
	public void afterSingletonsInstantiated() {
		// Logs the caches that are skipped
		Advisory.check("which caches are covered", () -> this.caches.find((name) -> true));
		Advisory.find("the changes that send no evictions", this.caches::limitations).forEach(this::limitation);
		this.broadcast.open(this);
		this.flushes.open();
	}

	/**
	 * Describe the caches that exist.
	 * @return whether each is covered
	 */
	public List<CacheCoverage> coverage() {
		return this.caches.coverage();
	}

	void evict(String cache, Object key) {
		List<Cache> here = named(cache);
		changeHere(here, key, (local) -> local.evict(key));
		send(cache, key, here, true, null);
	}

	void evictOnOthers(String cache, Object key) {
		send(cache, key, named(cache), false, null);
	}

	/**
	 * Make the events of another channel follow the evictions.
	 * @param events the channel
	 */
	public void precede(Broadcast events) {
		if (events != this.broadcast && events.cluster() == this.broadcast.cluster() && !events.isStandalone()) {
			events.order().follow(this.order);
		}
	}

	CompletableFuture<List<NodeName>> flush() {
		return this.flushes.flush();
	}

	/**
	 * Drop an entry from memory and send its eviction, although the method that changes
	 * it has not ended.
	 */
	public void evictEarly(Cache cache, @Nullable Object key) {
		Item item = new Item(cache.getName(), encode(cache.getName(), key));
		CacheMemory memory = CacheStore.memoryOf(cache);
		this.order.afterCompletion(() -> {
			send(item);
			LocalChanges.runWithoutSending(() -> repeat(memory, key, item));
		});
	}

	private void send(Item item) {
		this.broadcast.send(item, this.instances)
			.thenAccept((receipt) -> receipt.unreachable().forEach(this::warnOfUnreachable));
	}

	/**
	 * Return the API of this object. It is a bean of its own, so that a spy on it sees
	 * only the application's calls.
	 * @return the API
	 */
	public ClusterCaches api() {
		return new GossipClusterCaches(this);
	}

	void clear(String cache) {
		List<Cache> here = named(cache);
		changeHere(here, null, Cache::clear);
		send(cache, null, here, true, null);
	}

	private void changeHere(List<Cache> here, @Nullable Object key, Consumer<Cache> change) {
		for (Cache cache : here) {
			Supplier<Boolean> local = () -> {
				change.accept(cache);
				return true;
			};
			LocalChanges.runSentByCaller(cache.getName(), key,
					this.caches.resolved(cache).covered() ? () -> this.activity.write(cache, local) : local);
		}
	}

	/**
	 * Send an eviction that the application has made directly.
	 */
	public void evicted(Cache cache, @Nullable Object key) {
		send(cache.getName(), key, List.of(cache), true, null);
	}

	public void replaced(Cache cache, Object key) {
		send(cache.getName(), key, List.of(cache), false, null);
	}

	public LocalCaches local() {
		return this.caches;
	}

	/**
	 * Warn once, in the log and at the endpoint.
	 * @param message what is not covered, and the fix
	 */
	public void limitation(String message) {
		if (!this.broadcast.isStandalone()) {
			this.broadcast.statistics().limitation(message);
		}
	}

	/**
	 * Report each cache manager once, when it is known to have a covered cache.
	 * @param owner the beans whose destruction ends the reports
	 * @param check takes the manager's bean name, and only warns
	 */
	public void onCoveredManager(BeanFactory owner, Consumer<String> check) {
		Advisory.check("the cache managers", () -> this.caches.onCoveredManager(owner,
				(manager) -> Advisory.check("the cache manager '%s'".formatted(manager), () -> check.accept(manager))));
	}

	/**
	 * Return the cache managers that have no cache yet, if {@code cache.names} is
	 * {@code *}. The wildcard may cover the caches that they create later.
	 * @return their bean names
	 */
	public List<String> emptyManagersUnderWildcard() {
		return this.caches.emptyManagersUnderWildcard();
	}

	/**
	 * Return the cache to use for an annotated operation.
	 * @param observed whether the operation changes or locks entries
	 * @param reactive holds the evictions of a reactive method
	 */
	public Cache resolve(Cache cache, boolean observed, @Nullable ReactiveEvictions reactive) {
		UsedCaches.Use use = this.caches.resolved(cache);
		return (use.covered() && (observed || use.hasLoader())) ? new NotifyingCache(cache, use.hasLoader(), (key) -> {
			if (observed) {
				send(cache.getName(), key, List.of(cache), false, reactive);
			}
		}, (key) -> send(cache.getName(), key, List.of(cache), true, reactive), this.activity) : cache;
	}

	/**
	 * Note the caches that a manager or resolver has returned under other names than an
	 * annotation asked for.
	 */
	public void checkNames(Set<String> declared, List<Cache> resolved) {
		List<String> names = List.copyOf(declared);
		for (int i = 0; i < resolved.size() && !names.isEmpty(); i++) {
			Cache cache = resolved.get(i);
			if (!declared.contains(cache.getName())) {
				this.caches.renamed(cache);
				if (names.size() == resolved.size() || names.size() == 1) {
					this.caches.returnedFor(names.get(i % names.size()), cache);
				}
			}
		}
	}

	private List<Cache> named(String cache) {

		Assert.isTrue(this.caches.includes(cache),
				() -> "The cache '%s' is not shared with other instances. Add it to macula.gossip.cache.names."
					.formatted(cache));
		return this.caches.named(cache);
	}

	/**
	 * Send an eviction when the transaction ends. A rollback does not prove that nothing
	 * has changed: an inner transaction may have committed.
	 * @param here the local caches that have changed
	 * @param repeat whether to evict them again then, because a reader may have cached
	 * the old value meanwhile
	 */
	private void send(String cache, @Nullable Object key, List<Cache> here, boolean repeat,
			@Nullable ReactiveEvictions reactive) {
		List<CacheMemory> memories = here.stream()
			.filter((local) -> this.caches.resolved(local).covered())
			.map(CacheStore::memoryOf)
			.toList();
		Item item = new Item(cache, encode(cache, key));
		Runnable send = () -> {
			send(item);
			if (repeat && (reactive != null || Transactions.isCompleted())) {
				LocalChanges.runWithoutSending(() -> memories.forEach((memory) -> repeat(memory, key, item)));
			}
		};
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
	private void repeat(CacheMemory memory, @Nullable Object key, Item item) {
		if (memory.hasWriter()) {
			this.activity.clearWriteThrough(memory, this.broadcast.statistics());
		}
		else if (this.activity.loading().mayHoldALock(memory.cache(), key)) {
			repeatDuringALoad(memory, key, item);
		}
		else if (key != null) {
			// Unlike this, evictIfPresent waits for an asynchronous load
			CacheDecorators.withoutTransactions(memory.cache()).evict(key);
		}
		else {
			memory.clear();
		}
	}

	/**
	 * Drop the entries that are not loading at once, because the caller may read them
	 * next.
	 */
	private void repeatDuringALoad(CacheMemory memory, @Nullable Object key, Item item) {
		List<Object> keys = new ArrayList<>();
		if (key == null) {
			Optional.ofNullable(memory.keys()).ifPresent((stored) -> stored.forEach(keys::add));
		}
		else if (memory.hasLoader()) {
			keys.add(key);
		}
		LoadingKeys loading = this.activity.loading();
		keys.removeAll(memory.hasLoader() ? loading.evictAfterReads(memory.cache(), key, this.broadcast.statistics())
				: loading.of(new StoreKey(memory.cache())));
		keys.forEach(CacheDecorators.withoutTransactions(memory.cache())::evict);
		if (key == null || !memory.hasLoader()) {
			this.evictions.add(memory.cache(), item.payload());
			this.order.ownQueued();
		}
	}

	private byte[] encode(String cache, @Nullable Object key) {
		try {
			return (key != null) ? KeyPattern.encode(key) : EvictionQueues.ALL;
		}
		catch (UnreadableKeyException ex) {
			limitation(ex.warningFor(cache));
			return EvictionQueues.ALL;
		}
		catch (IllegalArgumentException ex) {
			warnOfClearing(cache, ex);
			return EvictionQueues.ALL;
		}
	}

	private void warnOfUnreachable(NodeName node) {
		this.broadcast.statistics()
			.warn("unreachable", node.value(),
					"A cache eviction did not reach %s. If its link was lost, or either node was overloaded, it clears its caches. If it lacks macula.gossip.cache.names, its entries stay until they expire."
						.formatted(node));
	}

	private void warnOfClearing(String cache, IllegalArgumentException cause) {
		limitation("Evictions clear the whole cache '%s' on other instances, because %s. %s".formatted(cache,
				LogText.messageOf(cause), KeyPattern.ADVICE));
	}

	@Override
	public void received(NodeName sender, Item item) {
		if (item.name().equals(STOPPING.name())) {
			this.stopping.add(sender);
			return;
		}
		this.stopping.remove(sender);
		this.senders.add(sender);
		this.caches.find(item.name()::equals).forEach((cache) -> this.evictions.add(cache, item.payload()));
	}

	@Override
	public void missed(NodeName sender, long count) {
		clearAll(this.senders.contains(sender) ? "%d evictions from %s were missed".formatted(count, sender)
				: "%s made changes before it connected to this instance. That is normal when an instance joins."
					.formatted(sender));
	}

	@Override
	public void disconnected(GossipNode node) {
		this.senders.remove(node.name());
		if (!this.stopping.remove(node.name()) && this.instances.includes(node.application())) {
			clearAll("the link to %s was lost".formatted(node.name()));
		}
		this.progress.disconnected(node.name());
	}

	@Override
	public void reached(NodeName sender, long stream, long count) {
		this.progress.reached(sender, stream, count);
	}

	@Override
	public void stopping() {
		this.broadcast.send(STOPPING, this.instances);
	}

	@Override
	public void awaitIdle(long deadline) throws InterruptedException {
		this.evictions.awaitIdle(deadline);
	}

	@Override
	public void destroy() {
		this.flushes.close();
		this.evictions.close();
	}

	private void clearAll(String reason) {
		List<Cache> all = this.caches.find((name) -> true);
		all.forEach((cache) -> this.evictions.add(cache, EvictionQueues.ALL));
		if (!all.isEmpty()) {
			logger.info("Cleared the caches %s, because %s"
				.formatted(all.stream().map(Cache::getName).sorted().toList(), reason));
		}
	}

}
