package io.macula.gossip.contract.cache;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import com.github.benmanes.caffeine.cache.stats.ConcurrentStatsCounter;
import org.cache2k.Cache2kBuilder;
import org.cache2k.extra.spring.SpringCache2kCacheManager;
import org.cache2k.io.CacheWriter;
import org.cache2k.operation.CacheControl;
import org.cache2k.operation.CacheStatistics;

import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;

/**
 * The local cache stores listed in {@code caches.md}, with the options that each
 * supports.
 */
enum Store {

	SIMPLE("The simple cache", Option.BY_VALUE),

	CAFFEINE("Caffeine", Option.ASYNC, Option.TIME_TO_IDLE, Option.STATISTICS, Option.LOADER),

	JCACHE_EHCACHE("Ehcache through JCache", Option.BY_VALUE, Option.OFF_HEAP, Option.TIME_TO_IDLE, Option.STATISTICS,
			Option.LOADER, Option.WRITER, Option.NATIVE_WRITER),

	JCACHE_CAFFEINE("Caffeine through JCache", Option.BY_VALUE, Option.TIME_TO_IDLE, Option.STATISTICS, Option.LOADER,
			Option.WRITER),

	JCACHE_CACHE2K("cache2k through JCache", Option.BY_VALUE, Option.TIME_TO_IDLE, Option.STATISTICS, Option.LOADER,
			Option.WRITER, Option.NATIVE_WRITER),

	CACHE2K("cache2k", Option.STATISTICS, Option.LOADER, Option.WRITER);

	final String title;

	final Set<Option> options = EnumSet.of(Option.PLAIN, Option.TRANSACTION_AWARE);

	Store(String title, Option... options) {
		this.title = title;
		this.options.addAll(List.of(options));
	}

	/**
	 * Create a cache manager with one cache.
	 * @param loader a class loader that is unique to the application instance, because a
	 * JCache provider keeps one cache manager per class loader
	 */
	CacheManager create(String name, Option option, SideEffects effects, ClassLoader loader) {
		CacheManager manager = switch (this) {
			case SIMPLE -> simple(name, option, loader);
			case CAFFEINE -> caffeine(name, option, effects);
			case CACHE2K -> cache2k(name, option, effects);
			case JCACHE_EHCACHE -> JCaches.ehcache(name, option, effects, loader);
			case JCACHE_CAFFEINE -> JCaches.caffeine(name, option, effects, loader);
			case JCACHE_CACHE2K -> JCaches.cache2k(name, option, effects, loader);
		};
		return (option == Option.TRANSACTION_AWARE) ? new TransactionAwareCacheManagerProxy(manager) : manager;
	}

	private static CacheManager simple(String name, Option option, ClassLoader loader) {
		ConcurrentMapCacheManager manager = new ConcurrentMapCacheManager(name);
		manager.setBeanClassLoader(loader);
		manager.setStoreByValue(option == Option.BY_VALUE);
		return manager;
	}

	private static CacheManager caffeine(String name, Option option, SideEffects effects) {
		CaffeineCacheManager manager = new CaffeineCacheManager(name);
		ConcurrentStatsCounter statistics = new ConcurrentStatsCounter();
		effects.countHitsWith(() -> statistics.snapshot().hitCount());
		switch (option) {
			case LOADER -> manager.setCacheLoader((key) -> effects.record("load"));
			case STATISTICS -> manager.setCaffeine(Caffeine.newBuilder().recordStats(() -> statistics));
			case TIME_TO_IDLE ->
				manager.setCaffeine(Caffeine.newBuilder().expireAfter(Expiry.accessing((key, value) -> {
					effects.record("renew");
					return Duration.ofHours(1);
				})));
			default -> manager.setAsyncCacheMode(option == Option.ASYNC);
		}
		return manager;
	}

	private static CacheManager cache2k(String name, Option option, SideEffects effects) {
		SpringCache2kCacheManager manager = new SpringCache2kCacheManager(UUID.randomUUID().toString());
		manager.addCache(name, (untyped) -> {
			Cache2kBuilder<Object, Object> builder = untyped.keyType(Object.class)
				.valueType(Object.class)
				.disableStatistics(option != Option.STATISTICS);
			return switch (option) {
				case LOADER -> builder.loader((key) -> effects.record("load"));
				case WRITER -> builder.writer(effects.recorder(CacheWriter.class));
				default -> builder;
			};
		});
		if (option == Option.STATISTICS) {
			effects.countHitsWith(() -> {
				CacheStatistics statistics = CacheControl.of(manager.getCache(name).getNativeCache())
					.sampleStatistics();
				return statistics.getGetCount() - statistics.getMissCount();
			});
		}
		return manager;
	}

}
