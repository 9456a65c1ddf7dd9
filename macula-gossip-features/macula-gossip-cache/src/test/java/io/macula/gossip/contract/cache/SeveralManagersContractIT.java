package io.macula.gossip.contract.cache;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.beans.factory.support.ManagedList;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@code direct-evictions} does not break an application with several or
 * nested cache managers.
 */
@ExtendWith(OutputCaptureExtension.class)
class SeveralManagersContractIT {

	private static final String[] PROPERTIES = { "macula.gossip.cache.names=prices",
			"macula.gossip.cache.direct-evictions=true", "management.endpoints.web.exposure.include=caches" };

	private final Cluster cluster = Cluster.inMemory();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	static Stream<Named<UnaryOperator<CacheManager>>> otherManagers() {
		return Stream.of(Named.of("composite", CompositeCacheManager::new),
				Named.of("transaction-aware", TransactionAwareCacheManagerProxy::new));
	}

	@ParameterizedTest
	@MethodSource("otherManagers")
	void starterShouldNotCreateCachesAtStartUpWhenThereAreTwoCacheManagers(UnaryOperator<CacheManager> other) {
		CacheManager caffeine = new CaffeineCacheManager();
		ApplicationContext context = this.cluster.start(Prices.class, (beans) -> {
			beans.registerBean("caffeine", CacheManager.class, () -> caffeine);
			beans.registerBean("other", CacheManager.class, () -> other.apply(caffeine),
					(bean) -> bean.setPrimary(true));
		}, PROPERTIES);
		assertThat(caffeine.getCacheNames()).isEmpty();
		Prices prices = context.getBean(Prices.class);
		prices.read("a", "old");
		context.getBean(ClusterCaches.class).evict("prices", "a");
		assertThat(prices.read("a", "new")).isEqualTo("new");
	}

	@ParameterizedTest
	@CsvSource({ "true, true", "true, false", "false, true", "false, false" })
	void evictionsShouldReachTheOtherInstanceWhenTheCacheManagerIsAnInnerBean(boolean composite, boolean listsItsCache,
			CapturedOutput output) {
		Consumer<GenericApplicationContext> managers = (beans) -> {
			this.cluster.control(beans);
			RootBeanDefinition inner = new RootBeanDefinition(ConcurrentMapCacheManager.class);
			if (listsItsCache) {
				inner.getPropertyValues().add("cacheNames", List.of("prices"));
			}
			RootBeanDefinition outer = new RootBeanDefinition(
					composite ? CompositeCacheManager.class : TransactionAwareCacheManagerProxy.class);
			outer.getPropertyValues()
				.add(composite ? "cacheManagers" : "targetCacheManager", composite ? ManagedList.of(inner) : inner);
			beans.registerBeanDefinition("cacheManager", outer);
		};
		ApplicationContext sender = this.cluster.start(Prices.class, managers, PROPERTIES);
		Prices prices = this.cluster.start(Prices.class, managers, PROPERTIES).getBean(Prices.class);
		prices.read("a", "old");
		assertThat(prices.read("a", "new")).isEqualTo("old");
		sender.getBean(CacheManager.class).getCache("prices").evict("a");
		this.cluster.settle();
		Awaitility.await().until(() -> prices.read("a", "new").equals("new"));
		assertThat(Warnings.in(output)).isEmpty();
	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Prices {

		@Cacheable(cacheNames = "prices", key = "#key")
		String read(String key, String row) {
			return row;
		}

	}

}
