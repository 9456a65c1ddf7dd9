package io.macula.gossip.contract.cache;

import java.util.concurrent.Executors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs {@link AbstractCacheContract} at default settings.
 */
class DirectCacheContractIT extends AbstractCacheContract {

	DirectCacheContractIT() {
		super(true);
	}

	@ParameterizedTest
	@MethodSource("subjects")
	void wrappedManagerAndCacheShouldKeepTheirOriginalTypes(Subject subject) {
		CacheManager manager = this.sender.managers.get(subject);
		Cache own = manager.getCache(subject.toString());
		Cache cache = this.sender.cache(subject);
		assertThat(this.sender.context.getBean(subject.toString())).isInstanceOf(manager.getClass());
		assertThat(cache).isInstanceOf(own.getClass());
		assertThat(cache.getNativeCache()).isSameAs(own.getNativeCache());
		assertThat(this.sender.cache(subject)).isSameAs(cache);
	}

	@ParameterizedTest
	@MethodSource("subjects")
	void loadedValueShouldBeDroppedWhenAnEvictionArrivesDuringLoading(Subject subject) {
		assertDropsLoaded(subject,
				(meanwhile) -> this.receiver.cache(subject).get("a", Executors.callable(meanwhile, "old")));
	}

	/**
	 * Tests a race in a write-through cache. While {@code Cache.put} is updating a
	 * database row, an eviction from another instance clears the cache. A reader then
	 * caches the row's old value.
	 */
	@Test
	void staleValueLoadedDuringADirectWriteThroughPutShouldNotStayCached() {
		assertDropsRowLoadedDuring("write", (cache) -> cache.put("a", "new"));
	}

}
