package io.macula.gossip.contract.cache;

import java.util.function.Consumer;

import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Broadcasts;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests an instance that caches nothing, beside one that does. It still evicts on the
 * other, and neither logs a warning.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class CachingOffContractIT {

	private static final String OFF = "spring.cache.type=none";

	private static final Sku BOOK = new Sku("book");

	private final Cluster cluster = Cluster.inMemory();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@CsvSource({ "prices,", "prices, true", "*,", "*, true", "*, false" })
	void annotationShouldEvictOnTheOtherInstance(String names, Boolean direct, CapturedOutput output) {
		ApplicationContext off = start(names, direct, OFF);
		ApplicationContext on = start(names, direct != null && direct, "spring.cache.cache-names=prices");
		assertEvicts(on, () -> off.getBean(Prices.class).change(BOOK));
		assertEvicts(on, () -> off.getBean(ClusterCaches.class).evict("prices", BOOK));
		assertEvicts(on, () -> on.getBean(Prices.class).change(BOOK));
		assertThat(off.getBean(CacheManager.class)).isInstanceOf(NoOpCacheManager.class);
		assertThat(Warnings.in(output)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "prices", "*" })
	void directEvictionShouldReachTheOtherInstance(String names, CapturedOutput output) {
		CacheManager off = start(names, true, OFF).getBean(CacheManager.class);
		ApplicationContext on = start(names, true, "spring.cache.cache-names=prices");
		assertEvicts(on, () -> off.getCache("prices").evict(BOOK));
		off.getCacheNames().forEach((name) -> off.getCache(name).clear());
		this.cluster.settle();
		assertThat(prices(on).get("other")).isNull();
		assertThat(Warnings.in(output)).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "'prices,stock',", "'prices,stock', true" })
	void cacheThatNoAnnotationNamesShouldCauseNoWarning(String names, Boolean direct, CapturedOutput output) {
		start(names, direct, OFF);
		assertThat(Warnings.in(output)).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "prices, false", "prices, true", "*, false", "*, true" })
	void compositeManagerWithANoOpFallbackShouldEvictItsRealCache(String names, boolean direct, CapturedOutput output) {
		Consumer<GenericApplicationContext> composite = (beans) -> {
			this.cluster.control(beans);
			CompositeCacheManager manager = new CompositeCacheManager(new ConcurrentMapCacheManager("prices"));
			manager.setFallbackToNoOpCache(true);
			beans.registerBean(CacheManager.class, () -> manager);
		};
		String[] properties = { "macula.gossip.cache.names=" + names,
				"macula.gossip.cache.direct-evictions=" + direct };
		ApplicationContext sender = this.cluster.start(Shop.class, composite, properties);
		ApplicationContext receiver = this.cluster.start(Shop.class, composite, properties);
		assertEvicts(receiver, () -> {
			sender.getBean(Prices.class).changeStock(BOOK);
			sender.getBean(Prices.class).change(BOOK);
		});
		assertThat(Warnings.in(output)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void managerAroundOnlyNoOpCachesShouldCauseNoWarning(boolean composite, CapturedOutput output) {
		CacheManager inner = new NoOpCacheManager();
		ApplicationContext context = this.cluster.start(
				Shop.class, (
						beans) -> beans
							.registerBean(CacheManager.class,
									() -> composite ? new CompositeCacheManager(inner)
											: new TransactionAwareCacheManagerProxy(inner)),
				"macula.gossip.cache.names=*");
		context.getBean(Prices.class).change(BOOK);
		assertThat(Broadcasts.evictionsSent(context)).isOne();
		assertThat(Warnings.in(output)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "prices", "*" })
	void directEvictionThroughAFinalManagerShouldBeSent(String names, CapturedOutput output) {
		ApplicationContext context = this.cluster.start(Shop.class,
				(beans) -> beans.registerBean(FinalManager.class, FinalManager::new),
				"macula.gossip.cache.names=" + names, "macula.gossip.cache.direct-evictions=true");
		prices(context).evict(BOOK);
		assertThat(Broadcasts.evictionsSent(context)).isOne();
		assertThat(Warnings.in(output)).isEmpty();
	}

	private ApplicationContext start(String names, Boolean direct, String caches) {
		return this.cluster.start(Shop.class, this.cluster::control, "macula.gossip.cache.names=" + names, caches,
				(direct != null) ? "macula.gossip.cache.direct-evictions=" + direct : "unused=true");
	}

	private void assertEvicts(ApplicationContext receiver, Runnable change) {
		prices(receiver).put(BOOK, "old");
		prices(receiver).put("other", "current");
		change.run();
		this.cluster.settle();
		assertThat(prices(receiver).get(BOOK)).as("the changed entry").isNull();
		assertThat(prices(receiver).get("other")).as("an entry that nobody has evicted").isNotNull();
	}

	private static Cache prices(ApplicationContext context) {
		return context.getBean(CacheManager.class).getCache("prices");
	}

	/**
	 * The receiver has to search its keys for such a one.
	 */
	record Sku(String name) {
	}

	static final class FinalManager extends NoOpCacheManager {

	}

	static class Prices {

		Prices(CacheManager injected) {
		}

		@CacheEvict("prices")
		void change(Sku sku) {
		}

		@CacheEvict("fallback")
		void changeStock(Sku sku) {
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	@Import(Prices.class)
	static class Shop {

	}

}
