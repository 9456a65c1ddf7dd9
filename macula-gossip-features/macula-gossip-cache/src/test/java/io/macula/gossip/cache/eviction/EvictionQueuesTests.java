package io.macula.gossip.cache.eviction;

import java.time.DayOfWeek;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.cache.key.KeyPattern;
import io.macula.gossip.cache.marks.ChangeLog;
import io.macula.gossip.cache.marks.GuardedStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.cache.Cache;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.interceptor.SimpleKey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link EvictionQueues}.
 */
class EvictionQueuesTests {

	private final ChangeLog log = new ChangeLog();

	private final EvictionQueues queues = new EvictionQueues(new Statistics(), this.log);

	@AfterEach
	void close() {
		this.queues.close();
	}

	@Test
	void queuedEvictionsShouldShareOneScanOfTheCache() throws InterruptedException {
		AtomicInteger scans = new AtomicInteger();
		CompletableFuture<Void> queued = new CompletableFuture<>();
		ConcurrentMapCache cache = new ConcurrentMapCache("prices", new ConcurrentHashMap<>() {

			@Override
			public KeySetView<Object, Object> keySet() {
				scans.incrementAndGet();
				queued.join();
				return super.keySet();
			}

		}, true);
		IntStream.range(0, 100_000).forEach((sku) -> cache.put(key(sku), sku));
		IntStream.range(0, 5_000).forEach((sku) -> this.queues.add(List.of(cache), KeyPattern.encode(key(sku)), null));
		queued.complete(null);
		awaitIdle();
		assertThat(scans).hasValueLessThanOrEqualTo(2);
		assertThat(cache.getNativeCache().size()).isEqualTo(95_000);
		assertThat(cache.get(key(4_999))).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "simple,false", "caffeine,false", "simple,true", "caffeine,true" })
	void whenAnEntryIsLoadingShouldEvictItOnceItIsLoaded(String store, boolean all) throws InterruptedException {
		Cache cache = store.equals("simple") ? new ConcurrentMapCache("prices")
				: new CaffeineCache("prices", Caffeine.newBuilder().maximumSize(10).build());
		CompletableFuture<String> value = new CompletableFuture<>();
		GuardedStore guarded = this.log.guard(cache);
		CompletableFuture<String> load = CompletableFuture
			.supplyAsync(() -> new CoveredCache(cache, guarded, false).newView(null).get(key(1), value::join));
		await().until(guarded::isFilling);
		this.queues.add(List.of(cache), all ? EvictionQueues.ALL : KeyPattern.encode(key(1)), null);
		// The eviction must wait until the cache has loaded the value. Pause for 200 ms,
		// which gives a faulty implementation time to evict too early.
		this.queues.awaitIdle(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(200));
		value.complete("old");
		assertThat(load.join()).isEqualTo("old");
		awaitIdle();
		assertThat(cache.get(key(1))).isNull();
		assertThat(guarded.isFilling()).isFalse();
	}

	@Test
	void whenKeyClassHasDifferentFieldsOnTheSenderShouldEvictAllKeysOfThatClass() throws InterruptedException {
		record Sku(String name, int size) {
		}
		Cache cache = new ConcurrentMapCache("prices");
		cache.put(new Sku("a", 1), 1);
		cache.put("other", 1);
		this.queues.add(List.of(cache), KeyPattern.encode(new EvictionQueuesTests.Sku("a")), null);
		awaitIdle();
		assertThat(cache.get(new Sku("a", 1))).isNull();
		assertThat(cache.get("other")).isNotNull();
	}

	@Test
	void whenKeyClassIsARecordOnlyOnTheSenderShouldEvictAllKeysOfThatClass() throws InterruptedException {
		class Sku {

		}
		Cache cache = new ConcurrentMapCache("prices");
		Sku key = new Sku();
		cache.put(key, 1);
		this.queues.add(List.of(cache), KeyPattern.encode(new EvictionQueuesTests.Sku("a")), null);
		awaitIdle();
		assertThat(cache.get(key)).isNull();
	}

	private void awaitIdle() throws InterruptedException {
		this.queues.awaitIdle(System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
	}

	private static Object key(int sku) {
		return new SimpleKey("sku-" + sku, DayOfWeek.MONDAY);
	}

	private record Sku(String name) {
	}

}
