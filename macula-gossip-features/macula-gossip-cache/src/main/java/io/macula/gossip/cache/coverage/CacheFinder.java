package io.macula.gossip.cache.coverage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.cache.store.CacheDecorators;
import io.macula.gossip.cache.store.CacheStore;
import io.macula.gossip.cache.store.StoreKey;
import io.macula.gossip.cache.store.WeakCache;
import io.macula.gossip.feature.Advisory;
import io.macula.gossip.feature.CacheCoverage;
import io.macula.gossip.support.context.ContextDestruction;
import io.macula.gossip.support.logging.LogText;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.support.NoOpCache;
import org.springframework.util.function.SingletonSupplier;

/**
 * Finds the application's caches in the {@link CacheManagerBeans} and the
 * {@link CacheUsage}, and decides which are covered. It logs once why a cache is skipped.
 * Thread-safe.
 */
public final class CacheFinder {

	private static final String REGION = "Hibernate keeps such a second-level cache region itself, so other instances read old entities after a change. Use Hazelcast's Hibernate module (com.hazelcast:hazelcast-hibernate53), or do not cache entities that change.";

	private final Log logger;

	private final CacheNames names;

	private final CacheManagerBeans managed;

	private final Supplier<Set<String>> regions;

	private final Supplier<Set<String>> annotated;

	private final Supplier<Set<String>> read;

	/**
	 * Whether each cache that has been seen is covered.
	 */
	private final Map<StoreKey, Boolean> covered = new ConcurrentHashMap<>();

	private final CacheUsage used = new CacheUsage(this::warnOnce);

	private final Set<String> coveredManagers = ConcurrentHashMap.newKeySet();

	private final List<Consumer<String>> managerListeners = new CopyOnWriteArrayList<>();

	private final Set<String> logged = ConcurrentHashMap.newKeySet();

	/**
	 * Create a finder.
	 * @param names the names of the caches, or {@code *} for all that are in this JVM
	 * @param managers returns the application's cache managers by their bean names
	 * @param regions returns the names of Hibernate's regions in this JVM
	 * @param annotated returns the names of the caches that annotations use
	 * @param read returns the names of the caches that annotations read
	 * @param logger receives what is not covered
	 */
	public CacheFinder(Collection<String> names, Supplier<Map<String, CacheManager>> managers,
			Supplier<Set<String>> regions, Supplier<Set<String>> annotated, Supplier<Set<String>> read, Log logger) {
		this.read = SingletonSupplier
			.of(() -> Set.copyOf(Advisory.find("the cache annotations", () -> List.copyOf(read.get()))));
		this.logger = logger;
		this.annotated = SingletonSupplier.of(annotated);
		this.regions = SingletonSupplier.of(regions);
		this.names = new CacheNames(Set.copyOf(names));
		this.managed = new CacheManagerBeans(managers, this::warnOnce);
	}

	/**
	 * Describe the caches that exist.
	 * @return whether each is covered
	 */
	public List<CacheCoverage> coverage() {
		List<CacheCoverage> coverage = new ArrayList<>();
		Set<String> unlisted = new TreeSet<>(this.regions.get());
		for (Found found : all((name) -> true)) {
			Cache cache = found.cache();
			// Explicit evictions reach a region, but Hibernate's own changes send none
			boolean region = this.regions.get().contains(cache.getName())
					&& CacheStore.isJCache(cache.getNativeCache());
			String skipped = region ? REGION : this.names.whySkipped(cache);
			coverage.add(new CacheCoverage(cache.getName(), found.manager(), skipped));
			if (region) {
				unlisted.remove(cache.getName());
			}
		}
		unlisted.forEach((name) -> coverage.add(new CacheCoverage(name, null, REGION)));
		return coverage;
	}

	/**
	 * Describe the included caches whose changes send no evictions.
	 */
	public List<String> limitations() {
		List<String> regions = this.regions.get().stream().filter(this::includes).toList();
		return regions.isEmpty() ? List.of()
				: List.of("macula.gossip.cache.names includes %s. %s".formatted(regions, REGION));
	}

	public boolean includes(String name) {
		return this.names.includes(name);
	}

	/**
	 * Return whether a cache is known to reload what an eviction removes. That holds if
	 * it is listed by name, or an annotation reads it.
	 */
	public boolean canReload(String name) {
		return this.names.lists(name) || this.read.get().contains(name);
	}

	/**
	 * Report each manager once, when its first covered cache is seen. A manager that
	 * creates its caches on first use is reported at once if they will be covered.
	 * @param owner the listener's beans, which may be those of a child context
	 */
	public void onCoveredManager(BeanFactory owner, Consumer<String> listener) {
		Set<String> reported = ConcurrentHashMap.newKeySet();
		Consumer<String> once = (manager) -> {
			if (reported.add(manager)) {
				listener.accept(manager);
			}
		};
		this.managerListeners.add(once);
		ContextDestruction.register(owner, () -> this.managerListeners.remove(once));
		new TreeSet<>(this.coveredManagers).forEach(once);
		all(this::includes);
		if (this.names.lists("*") || this.managed.hasOneManager()) {
			this.managed.emptyLocalManagers().forEach(this::managerCovered);
		}
	}

	/**
	 * Return the bean names of the managers that have no cache yet, if
	 * {@code cache.names} is {@code *}. It may cover the caches that they create later.
	 */
	public List<String> emptyManagersUnderWildcard() {
		return this.names.lists("*") ? this.managed.emptyUnsharedManagers() : List.of();
	}

	/**
	 * A cache that stores nothing is no reason to check its manager, whose other caches
	 * may be shared.
	 */
	private void cacheCovered(String manager, Cache cache) {
		if (!(cache.getNativeCache() instanceof NoOpCache)) {
			managerCovered(manager);
		}
	}

	private void managerCovered(String manager) {
		if (this.coveredManagers.add(manager)) {
			this.managerListeners.forEach((listener) -> listener.accept(manager));
		}
	}

	/**
	 * Remember a cache that an annotation uses, and return whether it is covered.
	 */
	public CacheUsage.Use resolved(Cache cache) {
		if (!includes(cache.getName())) {
			return CacheUsage.Use.NOT_NAMED;
		}
		StoreKey key = new StoreKey(cache);
		CacheUsage.Use known = this.used.get(key);
		if (known != null) {
			return known;
		}
		Found found = all(cache.getName()::equals).stream()
			.filter((candidate) -> key.equals(new StoreKey(candidate.cache())))
			.findFirst()
			.orElse(new Found(cache, null));
		boolean covered = isCovered(found);
		CacheUsage.Use use = new CacheUsage.Use(found.manager(), covered,
				covered && CacheStore.memoryOf(cache).hasLoader());
		// Without a stable native cache, it would be kept once for each call
		if (key.equals(new StoreKey(cache))) {
			if (found.manager() != null || this.managed.hasRenamed(cache.getName())) {
				this.used.add(key, cache, use, found.manager() == null || !isHeld(cache, found.cache()));
			}
			else {
				this.used.addUnmanaged(key, cache, use);
			}
		}
		return use;
	}

	/**
	 * Return whether a manager holds a cache, as one does that returns the same object
	 * twice. Spring's transaction-aware decorator can be new for each call, although the
	 * cache inside is held.
	 */
	private static boolean isHeld(Cache cache, Cache listed) {
		return listed == cache || (WeakCache.followsStore(cache)
				&& CacheDecorators.withoutTransactions(listed) == CacheDecorators.withoutTransactions(cache));
	}

	/**
	 * Note a cache that a wrapped manager has returned.
	 * @param requested the name that it was asked for, which covers it if that is listed
	 * @param keepAlive whether nothing else holds this object
	 */
	public void providedBy(String bean, String requested, Cache cache, boolean keepAlive) {
		this.names.returnedFor(requested, cache);
		String manager = ScopedProxyUtils.isScopedTarget(bean) ? ScopedProxyUtils.getOriginalBeanName(bean) : bean;
		if (isCovered(new Found(cache, manager))) {
			this.used.add(new StoreKey(cache), cache,
					new CacheUsage.Use(manager, true, CacheStore.memoryOf(cache).hasLoader()), keepAlive);
			cacheCovered(manager, cache);
		}
	}

	/**
	 * Create the caches that are listed by name, or that annotations name under
	 * {@code *}, so that code which clears all caches also reaches one that only another
	 * instance has used.
	 */
	public void createListed() {
		Set<String> names = new TreeSet<>(this.names.configured());
		if (names.remove("*") && this.managed.createsInAdvance()) {
			names.addAll(Advisory.find("the cache annotations", () -> List.copyOf(this.annotated.get())));
		}
		names.stream().filter((name) -> !name.isBlank()).forEach(this.managed::createIfAbsent);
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
				this.managed.renamed(cache.getName());
				if (names.size() == resolved.size() || names.size() == 1) {
					this.names.returnedFor(names.get(i % names.size()), cache);
				}
			}
		}
	}

	/**
	 * Return the covered caches that exist, without creating any.
	 */
	public List<Cache> find(Predicate<String> name) {
		return all((each) -> includes(each) && (name.test(each) || name.test(this.names.requested(each)))).stream()
			.filter(this::isCovered)
			.map(Found::cache)
			.toList();
	}

	/**
	 * Return the caches that a call to {@link ClusterCaches} changes here: the covered
	 * ones of that name, or else the skipped ones.
	 */
	public List<Cache> named(String name) {
		List<Cache> covered = find(name::equals);
		return covered.isEmpty() ? all(name::equals).stream().map(Found::cache).toList() : covered;
	}

	private Collection<Found> all(Predicate<String> name) {
		Map<StoreKey, Found> all = new LinkedHashMap<>();
		this.managed.forEach(name, (cache, manager) -> {
			all.putIfAbsent(new StoreKey(cache), new Found(cache, manager));
			if (!this.coveredManagers.contains(manager) && this.names.whySkipped(cache) == null) {
				cacheCovered(manager, cache);
			}
		});
		this.used.forEach((cache, used) -> {
			// Another tenant's shared store must not be changed
			if (name.test(cache.getName()) && (used.covered() || used.manager() == null)
					&& !CacheStore.memoryOf(cache).isClosed()) {
				all.putIfAbsent(new StoreKey(cache), new Found(cache, used.manager()));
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
		String skipped = this.names.whySkipped(found.cache());
		String cache = "the cache '%s' of '%s'".formatted(LogText.sanitize(found.cache().getName()),
				Objects.requireNonNullElse(found.manager(), "a CacheResolver"));
		CacheStore store = CacheStore.of(found.cache());
		if (store == CacheStore.UNKNOWN) {
			warnOnce((skipped != null) ? "Skipping %s. %s".formatted(cache, skipped)
					: "Assuming that %s is local to this instance. If the instances share its store, remove it from macula.gossip.cache.names."
						.formatted(cache));
		}
		else if (skipped != null && this.logged.add(cache)) {
			this.logger.info("Skipping %s. %s".formatted(cache, skipped));
		}
		if (skipped == null && CacheStore.memoryOf(found.cache()).hasWriter()) {
			reportWriter(found.cache(), cache);
		}
		else if (skipped == null && !this.names.lists(found.cache().getName())) {
			reportOwnClass(found.cache(), cache);
		}
		this.covered.keySet().removeIf(StoreKey::isCollected);
		this.covered.put(key, skipped == null);
		return skipped == null;
	}

	/**
	 * Warn if the wildcard covers a {@code Cache} class of the application. It stays
	 * covered, because most are decorators that only trace or count.
	 */
	private void reportOwnClass(Cache cache, String description) {
		String type = CacheDecorators.withoutTransactions(cache).getClass().getName();
		if (!type.startsWith("org.springframework.") && !type.startsWith("org.cache2k.") && this.logged.add(type)) {
			this.logger.warn(
					"\"*\" covers the caches of the class %s, such as %s, because their native cache is local. If that class also uses a shared store, another instance's crash clears that store. List the local caches by name in macula.gossip.cache.names, and remove \"*\" if any is shared."
						.formatted(type, description));
		}
	}

	private void reportWriter(Cache cache, String description) {
		if (this.logged.add(description)) {
			this.logger
				.info("Each eviction from another instance clears %s, because removing one entry would call its writer."
					.formatted(description));
		}
		String type = CacheDecorators.withoutTransactions(cache).getClass().getName();
		if (CacheStore.isJCache(cache.getNativeCache()) && !type.startsWith("org.springframework.")) {
			warnOnce(
					"Evictions from other instances bypass %s around %s, because it would call the writer. Entries that this decorator holds itself stay stale: keep them in a cache of their own."
						.formatted(type, description));
		}
	}

	private void warnOnce(String message) {
		if (this.logged.add(message)) {
			this.logger.warn(message);
		}
	}

	private record Found(Cache cache, @Nullable String manager) {
	}

}
