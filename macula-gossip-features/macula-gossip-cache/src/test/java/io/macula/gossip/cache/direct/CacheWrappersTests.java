package io.macula.gossip.cache.direct;

import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.macula.gossip.cache.store.WeakCache;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.cache.Cache;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.jcache.JCacheCache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests that {@link CacheWrappers} and {@link WeakCache} recognize Spring's caches, which
 * they know by name.
 */
class CacheWrappersTests {

	static Stream<Cache> caches() {
		javax.cache.Cache<Object, Object> jcache = mock();
		return Stream.of(new ConcurrentMapCache("prices"), new CaffeineCache("prices", Caffeine.newBuilder().build()),
				new JCacheCache(jcache));
	}

	@ParameterizedTest
	@MethodSource("caches")
	void wrapperShouldHaveTheClassOfTheCache(Cache cache) {
		assertThat(CacheWrappers.wrap(cache, UnaryOperator.identity())).isInstanceOf(cache.getClass());
	}

	@ParameterizedTest
	@MethodSource("caches")
	void cacheShouldStayReachableThroughItsStore(Cache cache) {
		assertThat(WeakCache.followsStore(cache)).isTrue();
	}

}
