package io.macula.gossip.integration.cache;

import java.net.URI;
import java.util.UUID;

import javax.cache.CacheManager;
import javax.cache.Caching;
import javax.cache.configuration.MutableConfiguration;

import io.macula.gossip.actuate.GossipEndpoint;
import io.macula.gossip.integration.fixture.Cluster;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests for Hibernate's second-level cache, whose regions are not covered by cluster
 * eviction. Both the endpoint and the log must report this.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class HibernateCacheIT {

	private final Cluster cluster = new Cluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@CsvSource({ "'articles,prices',true", "'articles,prices',false", "*,true", "*,false" })
	void hibernateCacheRegionShouldBeReportedAsNotCoveredByClusterEviction(String names, boolean springKnowsIt,
			CapturedOutput output) {
		GossipEndpoint.ClusterDescriptor described = this.cluster
			.start("orders", Articles.class, "macula.gossip.cache.names=" + names, "predefined=" + springKnowsIt,
					"macula.gossip.cache.direct-evictions=true", "spring.autoconfigure.exclude=",
					"spring.jmx.enabled=true", "spring.jmx.unique-names=true",
					"management.endpoints.jmx.exposure.include=gossip")
			.getBean(GossipEndpoint.class)
			.cluster("default");
		assertThat(described.caches())
			.extracting(GossipEndpoint.CacheDescriptor::name, GossipEndpoint.CacheDescriptor::covered)
			.containsExactlyInAnyOrder(tuple("articles", false), tuple("prices", true));
		assertThat(described.warnings()).singleElement().asString().contains("[articles]", "Hazelcast's Hibernate");
		assertThat(output.getOut()).containsOnlyOnce(described.warnings().get(0)).doesNotContain("no cache manager or");
	}

	@Entity(name = "Article")
	@Cache(region = "articles", usage = CacheConcurrencyStrategy.READ_WRITE)
	static class Article {

		@Id
		private String id;

	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Articles {

		@Bean
		PersistenceManagedTypes managedTypes() {
			return PersistenceManagedTypes.of(Article.class.getName());
		}

		@Bean
		CacheManager jcacheManager(@Value("${predefined}") boolean predefined) {
			CacheManager manager = Caching
				.getCachingProvider("com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider")
				.getCacheManager(URI.create("test:" + UUID.randomUUID()), null);
			manager.createCache("prices", new MutableConfiguration<>());
			if (predefined) {
				manager.createCache("articles", new MutableConfiguration<>());
			}
			return manager;
		}

		@Bean
		JCacheCacheManager cacheManager(CacheManager jcacheManager) {
			return new JCacheCacheManager(jcacheManager);
		}

		@Bean
		HibernatePropertiesCustomizer secondLevelCache(CacheManager jcacheManager, JCacheCacheManager initialized) {
			return (properties) -> {
				properties.put("hibernate.cache.use_second_level_cache", "true");
				properties.put("hibernate.cache.region.factory_class", "jcache");
				properties.put("hibernate.javax.cache.cache_manager", jcacheManager);
			};
		}

	}

}
