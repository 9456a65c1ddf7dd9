package io.macula.gossip.contract;

import java.util.List;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.beam.ErlangRpc;
import io.macula.gossip.beam.PhoenixPubSub;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.leader.Leadership;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that standalone mode provides each feature's bean, even if the feature is not
 * enabled. An application's tests rely on this, because their configuration file may omit
 * the enabling properties.
 */
@ExtendWith(OutputCaptureExtension.class)
class StandaloneBeansContractIT {

	@Test
	void featureBeansShouldWorkLocallyInStandaloneMode(CapturedOutput output) {
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
			.run("--macula.gossip.standalone=true")) {
			Features features = context.getBean(Features.class);
			Cache prices = context.getBean(CacheManager.class).getCache("prices");
			List.of("a", "b").forEach((key) -> prices.put(key, "old"));
			features.caches().evict("prices", "a");
			features.caches().evictOnOthers("prices", "b");
			assertThat(prices.get("a")).isNull();
			assertThat(prices.get("b")).isNotNull();
			features.caches().clear("prices");
			assertThat(prices.get("b")).isNull();
			assertThat(features.pubSub().broadcast("prices", "changed")).isEmpty();
			assertThat(features.leadership().isLeader()).isTrue();
		}
		assertThat(Warnings.in(output)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "macula.gossip.cache.names=prices", "macula.gossip.phoenix.pubsub=Shop.PubSub" })
	void clusterCachesBeanInAChildContextShouldUseTheCachesOfThatContext(String property) {
		try (ConfigurableApplicationContext parent = new SpringApplicationBuilder(Parent.class)
			.run("--macula.gossip.standalone=true");
				ConfigurableApplicationContext child = new SpringApplicationBuilder(Application.class).parent(parent)
					.run("--macula.gossip.standalone=true", "--" + property)) {
			Features features = child.getBean(Features.class);
			Cache prices = child.getBean(CacheManager.class).getCache("prices");
			prices.put("a", "old");
			features.caches().evict("prices", "a");
			assertThat(prices.get("a")).isNull();
			assertThat(features.pubSub() == parent.getBean(PhoenixPubSub.class))
				.isEqualTo(!property.contains("phoenix"));
		}
	}

	@EnableAutoConfiguration
	static class Parent {

	}

	record Features(GossipClusterService cluster, ClusterCaches caches, ClusterEventPublisher events,
			Leadership leadership, PhoenixPubSub pubSub, ErlangRpc rpc) {
	}

	@EnableAutoConfiguration
	@EnableCaching
	@Import(Features.class)
	static class Application {

	}

}
