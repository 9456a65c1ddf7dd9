package io.macula.gossip.cache;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.macula.gossip.Internal;
import io.macula.gossip.broadcast.Statistics;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.util.function.SingletonSupplier;

/**
 * Finds the caches of this application, and decides which of them take part in eviction.
 * Thread-safe.
 */
@Internal
public final class LocalCaches {

	private static final Log logger = LogFactory.getLog(ClusterCaches.class);

	private static final String REGION = "Hibernate keeps such a second-level cache region itself, so other instances read old entities after a change. Use Hazelcast's Hibernate module (com.hazelcast:hazelcast-hibernate53), or do not cache entities that change.";

	private static final String NOT_NAMED = "macula.gossip.cache.names does not include it.";

	private final Set<String> names;

	private final ManagedCaches managed;

	private final Supplier<Set<String>> regions;

	private final Supplier<Map<String, String>> bypassed;

	/**
	 * Whether each cache that has been seen is covered.
	 */
	private final Map<StoreKey, Boolean> covered = new ConcurrentHashMap<>();

	/**
	 * The caches that annotations have used. A manager may show a tenant's caches only to
	 * that tenant's threads.
	 */
	private final Map<StoreKey, Used> used = new ConcurrentHashMap<>();

	private final Set<String> logged = ConcurrentHashMap.newKeySet();

	/**
	 * Create the set.
	 * @param names the names of the caches, or {@code *} for all that are in this JVM
	 * @param managers returns the application's cache managers by their bean names
	 * @param regions returns the names of Hibernate's regions in this JVM
	 * @param bypassed returns the caches that annotations change without an eviction,
	 * each with an explanation
	 */
	public LocalCaches(Collection<String> names, Supplier<Map<String, CacheManager>> managers,
			Supplier<Set<String>> regions, Supplier<Map<String, String>> bypassed) {
		this.bypassed = SingletonSupplier.of(bypassed);
		this.regions = SingletonSupplier.of(regions);
		this.names = Set.copyOf(names);
		this.managed = new ManagedCaches(managers, this::warnOnce);
	}

	/**
	 * Describe the caches that exist.
	 * @return whether each is covered
	 */
	public List<CacheCoverage> coverage() {
		List<CacheCoverage> coverage = new ArrayList<>();
		Set<String> unlisted = new TreeSet<>(this.regions.get());
		Map<String, String> bypassed = includedBypassed();
		for (Found found : all((name) -> true)) {
			Cache cache = found.cache();
			// Explicit evictions reach a region, but Hibernate's own changes send none
			boolean region = this.regions.get().contains(cache.getName())
					&& CacheStore.isJCache(cache.getNativeCache());
			String skipped = region ? REGION : whySkipped(cache);
			coverage.add(new CacheCoverage(cache.getName(), found.manager(),
					(skipped != null) ? skipped : bypassed.get(cache.getName())));
			if (region) {
				unlisted.remove(cache.getName());
			}
		}
		unlisted.forEach((name) -> coverage.add(new CacheCoverage(name, null, REGION)));
		coverage.forEach((cache) -> bypassed.remove(cache.name()));
		bypassed.forEach((name, reason) -> coverage.add(new CacheCoverage(name, null, reason)));
		return coverage;
	}

	/**
	 * Return whether an object belongs to a store that all instances share.
	 * @param store a cache, a cache manager or a factory of them
	 * @return whether its provider is known to be a shared one
	 */
	public static boolean isShared(Object store) {
		return CacheStore.isShared(store);
	}

	/**
	 * Describe the included caches whose changes send no evictions.
	 */
	List<String> limitations() {
		List<String> limitations = new ArrayList<>();
		List<String> regions = this.regions.get().stream().filter(this::includes).toList();
		if (!regions.isEmpty()) {
			limitations.add("macula.gossip.cache.names includes %s. %s".formatted(regions, REGION));
		}
		includedBypassed()
			.forEach((name, reason) -> limitations.add("The cache '%s' is not covered. %s".formatted(name, reason)));
		return limitations;
	}

	private Map<String, String> includedBypassed() {
		Map<String, String> included = new TreeMap<>(this.bypassed.get());
		included.keySet().removeIf((name) -> !includes(name) || !needsEvictions(name));
		return included;
	}

	/**
	 * Most managers create a cache on first use. Until then, only the managers tell
	 * whether it is shared.
	 */
	private boolean needsEvictions(String name) {
		Collection<Found> existing = all(name::equals);
		return existing.isEmpty() ? this.managed.mayBeLocal()
				: existing.stream().anyMatch((found) -> whySkipped(found.cache()) == null);
	}

	boolean includes(String name) {
		return this.names.contains(name) || this.names.contains("*");
	}

	/**
	 * Note a cache that an annotation uses.
	 * @return whether it is covered
	 */
	boolean resolved(Cache cache) {
		if (!includes(cache.getName())) {
			return false;
		}
		StoreKey key = new StoreKey(cache);
		Used known = this.used.get(key);
		if (known != null && known.cache().get() != null) {
			return known.covered();
		}
		Found found = all(cache.getName()::equals).stream()
			.filter((candidate) -> key.equals(new StoreKey(candidate.cache())))
			.findFirst()
			.orElse(new Found(cache, null));
		boolean covered = isCovered(found);
		// Without a stable native cache, it would be kept once for each call
		if (key.equals(new StoreKey(cache))) {
			this.used.values().removeIf((each) -> each.cache().get() == null);
			// A manager that holds the cache may replace it
			boolean held = found.manager() != null && found.cache() == cache;
			this.used.put(key,
					new Used(held ? new WeakReference<>(cache)::get : () -> cache, found.manager(), covered));
		}
		return covered;
	}

	/**
	 * An annotation got a cache under another name than it asked for.
	 */
	void renamed(Cache cache) {
		this.managed.renamed(cache.getName());
	}

	/**
	 * Return the covered caches that exist, without creating any.
	 */
	List<Cache> find(Predicate<String> name) {
		return all(name.and(this::includes)).stream().filter(this::isCovered).map(Found::cache).toList();
	}

	/**
	 * Return the caches that a call to {@link ClusterCaches} changes here: the covered
	 * ones of that name, or else the skipped ones.
	 */
	List<Cache> named(String name) {
		List<Cache> covered = find(name::equals);
		return covered.isEmpty() ? all(name::equals).stream().map(Found::cache).toList() : covered;
	}

	private Collection<Found> all(Predicate<String> name) {
		Map<StoreKey, Found> all = new LinkedHashMap<>();
		this.managed.forEach(name, (cache, manager) -> all.putIfAbsent(new StoreKey(cache), new Found(cache, manager)));
		this.used.forEach((key, used) -> {
			Cache cache = used.cache().get();
			// Another tenant's shared store must not be changed
			if (cache != null && name.test(cache.getName()) && (used.covered() || used.manager() == null)) {
				all.putIfAbsent(key, new Found(cache, used.manager()));
			}
		});
		return all.values();
	}

	private boolean isCovered(Found found) {
		StoreKey key = new StoreKey(found.cache());
		Boolean known = this.covered.get(key);
		if (known != null) {
			return known;
		}
		String skipped = whySkipped(found.cache());
		String cache = "the cache '%s' of '%s'".formatted(Statistics.quote(found.cache().getName()),
				Objects.requireNonNullElse(found.manager(), "a CacheResolver"));
		CacheStore store = CacheStore.of(found.cache());
		if (store == CacheStore.UNKNOWN) {
			warnOnce((skipped != null) ? "Skipping %s. %s".formatted(cache, skipped)
					: "Assuming that %s is local to this instance. If the instances share its store, remove it from macula.gossip.cache.names."
						.formatted(cache));
		}
		else if (skipped != null && this.logged.add(cache)) {
			logger.info("Skipping %s. %s".formatted(cache, skipped));
		}
		if (skipped == null && CacheStore.memoryOf(found.cache()).hasWriter()) {
			reportWriter(found.cache(), cache);
		}
		this.covered.keySet().removeIf(StoreKey::isCollected);
		this.covered.put(key, skipped == null);
		return skipped == null;
	}

	private void reportWriter(Cache cache, String description) {
		if (this.logged.add(description)) {
			logger.info(
					"Each eviction from another instance clears %s, because removing one entry would call its writer. Instances before version 0.3.0 ignore this cache's evictions."
						.formatted(description));
		}
		String type = withoutTransactions(cache).getClass().getName();
		if (CacheStore.isJCache(cache.getNativeCache()) && !type.startsWith("org.springframework.")) {
			warnOnce(
					"Evictions from other instances bypass %s around %s, because it would call the writer. Entries that this decorator holds itself stay stale: keep them in a cache of their own."
						.formatted(type, description));
		}
	}

	/**
	 * Spring's decorator holds no entries, but can hide one that does. It is recognized
	 * by name, because its library is optional.
	 */
	private static Cache withoutTransactions(Cache cache) {
		return cache.getClass().getName().equals("org.springframework.cache.transaction.TransactionAwareCacheDecorator")
				? withoutTransactions(((TransactionAwareCacheDecorator) cache).getTargetCache()) : cache;
	}

	/**
	 * A shared store must not be cleared when a link is lost, so an unknown one is
	 * covered only by its name.
	 */
	private @Nullable String whySkipped(Cache cache) {
		if (!includes(cache.getName())) {
			return NOT_NAMED;
		}
		return switch (CacheStore.of(cache)) {
			case LOCAL -> null;
			case SHARED -> "The instances share its store, so it needs no eviction.";
			case UNKNOWN -> this.names.contains(cache.getName()) ? null
					: "Its store, %s, may be shared. If it is local, add the cache's name to macula.gossip.cache.names."
						.formatted(cache.getNativeCache().getClass().getName());
		};
	}

	private void warnOnce(String message) {
		if (this.logged.add(message)) {
			logger.warn(message);
		}
	}

	private record Used(Supplier<@Nullable Cache> cache, @Nullable String manager, boolean covered) {
	}

	private record Found(Cache cache, @Nullable String manager) {
	}

}
