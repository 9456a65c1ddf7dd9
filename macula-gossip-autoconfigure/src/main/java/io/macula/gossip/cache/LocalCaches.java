package io.macula.gossip.cache;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.Internal;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.function.SingletonSupplier;

/**
 * The caches of this application that take part in eviction. Thread-safe.
 */
@Internal
public final class LocalCaches {

	private static final boolean CAFFEINE = ClassUtils.isPresent("com.github.benmanes.caffeine.cache.Cache",
			LocalCaches.class.getClassLoader());

	private static final String LOAD_BALANCER = "org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager";

	private final Set<String> names;

	private final Supplier<List<CacheManager>> managers;

	/**
	 * The caches that annotations have used, which a resolver may have from elsewhere.
	 */
	private final Set<Cache> resolved = Collections
		.newSetFromMap(new ConcurrentReferenceHashMap<>(16, ConcurrentReferenceHashMap.ReferenceType.WEAK));

	/**
	 * Create the set.
	 * @param names the names of the caches, or {@code *} for all that are in this JVM's
	 * heap
	 * @param managers returns the application's cache managers
	 */
	public LocalCaches(Collection<String> names, Supplier<Stream<CacheManager>> managers) {
		this.names = Set.copyOf(names);
		this.managers = SingletonSupplier
			.of(() -> managers.get().filter((manager) -> !isLoadBalancers(manager)).toList());
	}

	private static boolean isLoadBalancers(CacheManager manager) {
		return ClassUtils.getAllInterfacesAsSet(manager)
			.stream()
			.anyMatch((type) -> type.getName().equals(LOAD_BALANCER));
	}

	boolean includes(String name) {
		return this.names.contains(name) || this.names.contains("*");
	}

	/**
	 * A wildcard leaves out a shared cache, such as Redis, which a lost link must not
	 * clear.
	 */
	boolean includes(Cache cache) {
		return this.names.contains(cache.getName()) || (this.names.contains("*") && keysOf(cache) != null);
	}

	void resolved(Cache cache) {
		if (!this.resolved.contains(cache)) {
			this.resolved.add(cache);
		}
	}

	/**
	 * Return the caches that exist, without creating any.
	 */
	Set<Cache> find(Predicate<String> name) {
		Stream<Cache> managed = this.managers.get()
			.stream()
			.flatMap((manager) -> manager.getCacheNames()
				.stream()
				.filter(name)
				.flatMap((found) -> Stream.ofNullable(manager.getCache(found))));
		return Stream.concat(managed, this.resolved.stream().filter((cache) -> name.test(cache.getName())))
			.filter(this::includes)
			.collect(Collectors.toSet());
	}

	/**
	 * Evict the entry that a pattern describes.
	 * @throws IllegalArgumentException if the key cannot be found in this kind of cache
	 */
	static void evict(Cache cache, KeyPattern pattern) {
		if (pattern.isComplete()) {
			Object key = pattern.toKey();
			Assert.isTrue(key != null, "a key is null");
			cache.evictIfPresent(key);
			return;
		}
		Set<?> keys = keysOf(cache);
		Assert.isTrue(keys != null, "the cache cannot be searched for an enum or record key");
		keys.stream().filter(pattern::matches).toList().forEach(cache::evictIfPresent);
	}

	private static @Nullable Set<?> keysOf(Cache cache) {
		Object store = cache.getNativeCache();
		if (store instanceof ConcurrentHashMap<?, ?> map) {
			return map.keySet();
		}
		return CAFFEINE ? CaffeineKeys.of(store) : null;
	}

	private static final class CaffeineKeys {

		static @Nullable Set<?> of(Object store) {
			return (store instanceof com.github.benmanes.caffeine.cache.Cache<?, ?> cache) ? cache.asMap().keySet()
					: null;
		}

	}

}
