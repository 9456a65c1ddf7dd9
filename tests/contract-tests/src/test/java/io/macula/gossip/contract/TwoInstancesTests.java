package io.macula.gossip.contract;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.leader.Leadership;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Smoke tests for two instances on the loopback interface. They cover discovery, events,
 * cache eviction and leader election. These tests run in the default build. The rest of
 * this module needs {@code -Pfull}.
 */
class TwoInstancesTests {

	private static final Cluster cluster = Cluster.onLoopback();

	private static ApplicationContext first;

	private static ApplicationContext second;

	@BeforeAll
	static void start() {
		first = start(8081);
		second = start(8082);
	}

	private static ApplicationContext start(int port) {
		return cluster.start(Shop.class, "spring.profiles.active=candidate", "spring.cloud.discovery.enabled=true",
				"macula.gossip.discovery.port=" + port, "macula.gossip.cache.names=prices");
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void discoveryShouldListBothInstances() {
		DiscoveryClient discovery = first.getBean(DiscoveryClient.class);
		Awaitility.await()
			.untilAsserted(() -> assertThat(discovery.getInstances("orders")).extracting(ServiceInstance::getPort)
				.containsExactlyInAnyOrder(8081, 8082));
	}

	@Test
	void eventShouldReachTheOtherInstance() {
		first.getBean(ClusterEventPublisher.class).publish(new PriceChanged("ACME", 42));
		Awaitility.await()
			.untilAsserted(
					() -> assertThat(second.getBean(Shop.class).changes).containsExactly(new PriceChanged("ACME", 42)));
	}

	@Test
	void evictionShouldRemoveOnlyItsKeyOnTheOtherInstance() {
		Cache remote = second.getBean(CacheManager.class).getCache("prices");
		remote.put("ACME", 41);
		remote.put("OTHER", 7);
		first.getBean(Prices.class).evict("ACME");
		Awaitility.await().untilAsserted(() -> assertThat(remote.get("ACME")).isNull());
		assertThat(remote.get("OTHER", Integer.class)).isEqualTo(7);
	}

	@Test
	void bothInstancesShouldAgreeOnOneLeader() {
		List<Leadership> both = List.of(first.getBean(Leadership.class), second.getBean(Leadership.class));
		Awaitility.await().untilAsserted(() -> {
			assertThat(both).filteredOn(Leadership::isLeader).hasSize(1);
			assertThat(both.get(0).getLeader()).isPresent().isEqualTo(both.get(1).getLeader());
		});
	}

	@ClusterEvent("price-changed")
	record PriceChanged(String sku, int price) {

	}

	static class Prices {

		@CacheEvict("prices")
		void evict(String sku) {
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	@Import(Prices.class)
	static class Shop {

		final List<PriceChanged> changes = new CopyOnWriteArrayList<>();

		@EventListener
		void changed(PriceChanged change) {
			this.changes.add(change);
		}

	}

}
