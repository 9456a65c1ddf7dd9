package io.macula.gossip.contract.safety;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.leader.Leadership;
import org.awaitility.Awaitility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that white space around {@code spring.application.name} does not make another
 * application.
 */
class ApplicationNameContractIT {

	@ParameterizedTest
	@ValueSource(strings = { "orders ", "orders\r", "\torders" })
	void instancesShouldShareTheirLeaderAndTheirCaches(String name) {
		try (Cluster cluster = Cluster.onLoopback()) {
			ApplicationContext first = start(cluster, "orders");
			ApplicationContext second = start(cluster, name);
			assertThat(second.getBean(Leadership.class).getLeader()).contains(Cluster.service(first).getNodeName());
			Prices prices = first.getBean(Prices.class);
			long cached = prices.get("book");
			second.getBean(Prices.class).change("book");
			Awaitility.await().until(() -> prices.get("book") != cached);
		}
	}

	private static ApplicationContext start(Cluster cluster, String name) {
		return cluster.startCandidate(Prices.class, (beans) -> {
		}, "spring.application.name=" + name, "macula.gossip.cache.names=prices");
	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Prices {

		@Cacheable("prices")
		long get(String item) {
			return System.nanoTime();
		}

		@CacheEvict("prices")
		void change(String item) {
		}

	}

}
