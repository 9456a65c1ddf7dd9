package io.macula.gossip.contract.cache;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import javax.cache.annotation.CacheDefaults;
import javax.cache.annotation.CacheKey;
import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheRemoveAll;
import javax.cache.annotation.CacheResult;
import javax.cache.annotation.CacheValue;

import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.testing.TestTransactions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that JCache's annotations evict on the other instances, and that a fill does not.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class JCacheAnnotationIT {

	@ParameterizedTest
	@CsvSource({ "*, simple, false", "prices, caffeine, false", "prices, caffeine, true" })
	void changeShouldReachTheOtherInstance(String names, String type, boolean transactionAware, CapturedOutput output) {
		try (Cluster cluster = Cluster.inMemory()) {
			Consumer<GenericApplicationContext> beans = (context) -> {
				cluster.control(context);
				if (transactionAware) {
					context.registerBean(CacheManager.class,
							() -> new TransactionAwareCacheManagerProxy(context.getBean("inner", CacheManager.class)),
							(bean) -> bean.setPrimary(true));
					context.registerBean("inner", CacheManager.class, () -> new CaffeineCacheManager());
				}
			};
			String[] properties = { "macula.gossip.cache.names=" + names, "spring.cache.type=" + type };
			Prices sender = cluster.start(Prices.class, beans, properties).getBean(Prices.class);
			Prices receiver = cluster.start(Prices.class, beans, properties).getBean(Prices.class);
			for (Runnable change : List.<Runnable>of(() -> sender.remove("a"), sender::removeAll,
					() -> sender.put("a", 1L))) {
				long cached = receiver.price("a");
				sender.price("a");
				cluster.settle();
				assertThat(receiver.price("a")).isEqualTo(cached);
				TestTransactions.commit(change);
				cluster.settle();
				Awaitility.await().until(() -> receiver.price("a") != cached);
			}
			assertThat(Warnings.in(output)).isEmpty();
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void eventShouldFollowTheChangeOfTheMethodThatPublishesIt(boolean transaction, CapturedOutput output) {
		try (Cluster cluster = Cluster.onLoopback()) {
			ApplicationContext first = cluster.start(Prices.class, "macula.gossip.cache.names=prices");
			Prices sender = first.getBean(Prices.class);
			List<Prices> both = List.of(sender,
					cluster.start(Prices.class, "macula.gossip.cache.names=prices").getBean(Prices.class));
			Runnable publish = () -> {
				List<Long> cached = both.stream().map((prices) -> prices.price("a")).toList();
				first.getBean(ClusterEventPublisher.class).publish(new Changed("a"));
				assertThat(both).allSatisfy(
						(prices) -> assertThat(prices.reads().poll(20, TimeUnit.SECONDS)).isNotNull().isNotIn(cached));
			};
			for (Runnable change : List.<Runnable>of(() -> sender.remove("a", publish), () -> sender.removeAll(publish),
					() -> sender.put("a", 1L, publish))) {
				if (transaction) {
					TestTransactions.commit(change);
				}
				else {
					change.run();
				}
				first.getBean(ClusterCaches.class).flush().join();
			}
			assertThat(Warnings.in(output)).isEmpty();
		}
	}

	@ClusterEvent("changed")
	public record Changed(String sku) {
	}

	@EnableAutoConfiguration
	@EnableCaching
	@CacheDefaults(cacheName = "prices")
	public static class Prices {

		private final BlockingQueue<Long> reads = new LinkedBlockingQueue<>();

		@Autowired
		private ObjectProvider<Prices> self;

		public BlockingQueue<Long> reads() {
			return this.reads;
		}

		@EventListener
		public void changed(Changed event) {
			this.reads.add(this.self.getObject().price(event.sku()));
		}

		@CacheResult
		public long price(String sku) {
			return System.nanoTime();
		}

		@CacheRemove
		public void remove(String sku) {
		}

		@CacheRemoveAll
		public void removeAll() {
		}

		@CachePut
		public void put(String sku, @CacheValue Long price) {
		}

		@CacheRemove
		public void remove(@CacheKey String sku, Runnable body) {
			body.run();
		}

		@CacheRemoveAll
		public void removeAll(Runnable body) {
			body.run();
		}

		@CachePut
		public void put(@CacheKey String sku, @CacheValue Long price, Runnable body) {
			body.run();
		}

	}

}
