package io.macula.gossip.contract.cache;

import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import javax.cache.annotation.CacheKey;
import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheResult;
import javax.cache.annotation.CacheValue;

import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.testing.TestTransactions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that JCache's annotations that store a changed value evict on the other instance,
 * whatever the caller's transaction, and that a fill does not.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JCacheChangeContractIT {

	private final Cluster cluster = Cluster.onLoopback();

	private ApplicationContext sender;

	private ApplicationContext receiver;

	@BeforeAll
	void start() {
		this.sender = this.cluster.start(Prices.class, "macula.gossip.cache.names=*");
		this.receiver = this.cluster.start(Prices.class, "macula.gossip.cache.names=*");
	}

	@AfterAll
	void stop() {
		this.cluster.close();
	}

	Stream<Arguments> callers() {
		return Stream.of("immediate", "deferred")
			.flatMap((cache) -> Stream.of(null, Propagation.SUPPORTS, Propagation.NOT_SUPPORTED, Propagation.REQUIRED)
				.map((propagation) -> Arguments.of(cache, propagation)));
	}

	@ParameterizedTest
	@MethodSource("callers")
	void cachePutShouldEvictOnTheOtherInstance(String cache, Propagation propagation) {
		assertThat(readByReceiverAfter(cache, propagation,
				(prices, sku) -> prices.put(cache(this.sender, cache), sku, "new")))
			.isEqualTo("new");
	}

	@ParameterizedTest
	@MethodSource("callers")
	void cacheResultThatSkipsTheGetShouldEvictOnTheOtherInstance(String cache, Propagation propagation) {
		assertThat(readByReceiverAfter(cache, propagation,
				(prices, sku) -> prices.refresh(cache(this.sender, cache), sku, "new")))
			.isEqualTo("new");
	}

	@ParameterizedTest
	@MethodSource("callers")
	void cacheResultThatFillsAMissShouldStayLocal(String cache, Propagation propagation) {
		assertThat(readByReceiverAfter(cache, propagation,
				(prices, sku) -> prices.read(cache(this.sender, cache), sku, "new")))
			.isEqualTo("old");
	}

	private String readByReceiverAfter(String cache, Propagation propagation, BiConsumer<Prices, String> call) {
		String sku = UUID.randomUUID().toString();
		Prices theirs = this.receiver.getBean(Prices.class);
		theirs.read(cache(this.receiver, cache), sku, "old");
		Runnable work = () -> call.accept(this.sender.getBean(Prices.class), sku);
		if (propagation != null) {
			new TransactionTemplate(new TestTransactions(), new DefaultTransactionDefinition(propagation.value()))
				.executeWithoutResult((status) -> work.run());
		}
		else {
			work.run();
		}
		assertThat(this.sender.getBean(ClusterCaches.class).flush().join()).isEmpty();
		return theirs.read(cache(this.receiver, cache), sku, "new");
	}

	private static Cache cache(ApplicationContext context, String name) {
		return context.getBean(name, CacheManager.class).getCache(name);
	}

	@Import(Changes.class)
	public static class Prices {

		@Bean
		CacheManager immediate() {
			return new CaffeineCacheManager("immediate");
		}

		@Bean
		CacheManager deferred() {
			return new TransactionAwareCacheManagerProxy(new CaffeineCacheManager("deferred"));
		}

		@CacheResult
		public String read(Cache cache, @CacheKey String sku, String row) {
			return row;
		}

		@CacheResult(skipGet = true)
		public String refresh(Cache cache, @CacheKey String sku, String row) {
			return row;
		}

		@CachePut
		public void put(Cache cache, @CacheKey String sku, @CacheValue String price) {
		}

	}

}
