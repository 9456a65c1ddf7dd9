package io.macula.gossip.contract.cache;

import javax.cache.annotation.CacheDefaults;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheRemoveAll;
import javax.cache.annotation.CacheResult;

import io.macula.gossip.actuate.GossipEndpoint;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests caches that are changed through JCache annotations, such as {@code @CacheRemove}.
 * These annotations do not evict entries on other instances. The log and the Actuator
 * endpoint must point that out.
 */
@ExtendWith(OutputCaptureExtension.class)
class JCacheAnnotationTests {

	@ParameterizedTest
	@ValueSource(strings = { "*", "prices,rates" })
	void starterShouldWarnThatJCacheAnnotationsSendNoEvictions(String names, CapturedOutput output) {
		try (Cluster cluster = Cluster.inMemory()) {
			ApplicationContext context = cluster.start(Prices.class, "macula.gossip.cache.names=" + names,
					"management.endpoints.web.exposure.include=gossip");
			context.getBean(Prices.class).price("a");
			context.getBean(Prices.class).rate("a");
			assertThat(Warnings.in(output)).singleElement()
				.asString()
				.contains("'prices'", "@CacheRemove", "@CacheEvict");
			assertThat(context.getBean(GossipEndpoint.class).cluster("default").caches()).extracting("name", "covered")
				.containsExactlyInAnyOrder(tuple("prices", false), tuple("rates", true));
		}
	}

	@ParameterizedTest
	@CsvSource({ "rates,simple", "*,none" })
	void jcacheAnnotationsOnLocalOnlyOrDisabledCachesShouldCauseNoWarning(String names, String type,
			CapturedOutput output) {
		try (Cluster cluster = Cluster.inMemory()) {
			cluster.start(Prices.class, "macula.gossip.cache.names=" + names, "spring.cache.type=" + type);
			assertThat(Warnings.in(output)).isEmpty();
		}
	}

	@EnableAutoConfiguration
	@EnableCaching
	@CacheDefaults(cacheName = "prices")
	public static class Prices {

		@CacheResult
		public String price(String sku) {
			return "1";
		}

		@CacheRemove
		public void change(String sku) {
		}

		@CacheRemove(cacheName = "rates")
		@CacheEvict("rates")
		public void changeRate(String currency) {
		}

		@CacheRemoveAll
		public void changeAll() {
		}

		@CacheResult(cacheName = "rates")
		public String rate(String currency) {
			return "1";
		}

	}

}
