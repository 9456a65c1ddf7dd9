package io.macula.gossip.contract.cache;

import java.util.Set;
import java.util.concurrent.CompletableFuture;

import javax.cache.annotation.CacheKey;
import javax.cache.annotation.CacheResult;

import reactor.core.publisher.Mono;

import org.springframework.cache.Cache;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;

/**
 * How an application reads through a cache.
 */
enum Read {

	CACHEABLE, SYNC, FUTURE, FUTURE_SYNC, MONO, MONO_SYNC, GET_THEN_PUT, GET_WITH_LOADER, CACHE_RESULT, LOADING_CACHE,
	LOADING_CACHE_GET;

	boolean supports(Subject subject) {
		if (Set.of(GET_THEN_PUT, GET_WITH_LOADER, LOADING_CACHE_GET).contains(this) && !subject.direct()) {
			return false;
		}
		if (Set.of(FUTURE, FUTURE_SYNC, MONO, MONO_SYNC).contains(this)) {
			return subject.store() == Store.SIMPLE || subject.option() == Option.ASYNC;
		}
		return subject.hasLoader() == (this == LOADING_CACHE || this == LOADING_CACHE_GET);
	}

	boolean isSynchronized() {
		return Set.of(SYNC, FUTURE_SYNC, MONO_SYNC, GET_WITH_LOADER, LOADING_CACHE, LOADING_CACHE_GET).contains(this);
	}

	/**
	 * Return whether concurrent readers of a key wait for one load in plain Spring. They
	 * do not in cache2k's JCache, whose entry processor runs without a lock.
	 */
	boolean sharesLoads(Subject subject) {
		return isSynchronized() && (subject.store() != Store.JCACHE_CACHE2K || subject.hasLoader());
	}

	int read(Methods methods, Cache cache, Object key, Load load) {
		return switch (this) {
			case CACHEABLE -> methods.cacheable(cache, key, load);
			case SYNC -> methods.sync(cache, key, load);
			case FUTURE -> methods.future(cache, key, load).join();
			case FUTURE_SYNC -> methods.futureSync(cache, key, load).join();
			case MONO -> methods.mono(cache, key, Mono.fromFuture(load::start)).block();
			case MONO_SYNC -> methods.monoSync(cache, key, Mono.fromFuture(load::start)).block();
			case GET_THEN_PUT -> getThenPut(cache, key, load);
			case GET_WITH_LOADER -> cache.get(key, load::run);
			case CACHE_RESULT -> methods.cacheResult(cache, key, load);
			case LOADING_CACHE -> LoadingStores.with(load, () -> methods.cacheable(cache, key, null));
			case LOADING_CACHE_GET -> LoadingStores.with(load, () -> cache.get(key, Integer.class));
		};
	}

	private static Integer getThenPut(Cache cache, Object key, Load load) {
		Integer row = cache.get(key, Integer.class);
		if (row == null) {
			row = load.run();
			cache.put(key, row);
		}
		return row;
	}

	/**
	 * Annotated methods, which act on the cache that is their first argument.
	 */
	public static class Methods {

		@Cacheable(key = "#key")
		public Integer cacheable(Cache cache, Object key, Load load) {
			return load.run();
		}

		@Cacheable(key = "#key", sync = true)
		public Integer sync(Cache cache, Object key, Load load) {
			return load.run();
		}

		@Cacheable(key = "#key")
		public CompletableFuture<Integer> future(Cache cache, Object key, Load load) {
			return load.start();
		}

		@Cacheable(key = "#key", sync = true)
		public CompletableFuture<Integer> futureSync(Cache cache, Object key, Load load) {
			return load.start();
		}

		@Cacheable(key = "#key")
		public Mono<Integer> mono(Cache cache, Object key, Mono<Integer> load) {
			return load;
		}

		@Cacheable(key = "#key", sync = true)
		public Mono<Integer> monoSync(Cache cache, Object key, Mono<Integer> load) {
			return load;
		}

		@CacheResult
		public Integer cacheResult(Cache cache, @CacheKey Object key, Load load) {
			return load.run();
		}

		@CachePut(key = "#key")
		public Integer cachePut(Cache cache, Object key, Load update) {
			return update.run();
		}

		@CachePut(key = "#key")
		public Mono<Integer> monoPut(Cache cache, Object key, Mono<Integer> update) {
			return update;
		}

	}

}
