package io.macula.gossip.contract.cache;

import java.io.Serializable;
import java.lang.management.ManagementFactory;
import java.net.URI;

import javax.cache.configuration.Configuration;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.integration.CacheLoader;
import javax.cache.integration.CacheWriter;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

import com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider;
import org.cache2k.Cache2kBuilder;
import org.cache2k.jcache.ExtendedMutableConfiguration;
import org.cache2k.jcache.provider.JCacheProvider;
import org.ehcache.config.builders.CacheConfigurationBuilder;
import org.ehcache.config.builders.ExpiryPolicyBuilder;
import org.ehcache.config.builders.ResourcePoolsBuilder;
import org.ehcache.config.units.MemoryUnit;
import org.ehcache.jsr107.Eh107Configuration;
import org.ehcache.jsr107.EhcacheCachingProvider;

import org.springframework.cache.CacheManager;
import org.springframework.cache.jcache.JCacheCacheManager;

/**
 * Factory methods for JCache caches, one method per provider. An {@link Option} selects
 * the configuration of the cache.
 */
final class JCaches {

	private JCaches() {
	}

	static CacheManager ehcache(String name, Option option, SideEffects effects, ClassLoader loader) {
		SideEffects.CURRENT.set(effects);
		URI xml = (option == Option.NATIVE_WRITER)
				? URI.create(loader.getResource("ehcache-loader-writer.xml").toString()) : null;
		return create(new EhcacheCachingProvider().getCacheManager(xml, loader), name,
				(option == Option.OFF_HEAP) ? offHeap(effects) : configuration(name, option, effects));
	}

	private static Configuration<?, ?> offHeap(SideEffects effects) {
		return Eh107Configuration.fromEhcacheCacheConfiguration(CacheConfigurationBuilder
			.newCacheConfigurationBuilder(Serializable.class, Serializable.class,
					ResourcePoolsBuilder.heap(5).offheap(2, MemoryUnit.MB))
			.withExpiry(ExpiryPolicyBuilder.expiry().access((key, value) -> effects.record("renew")).build()));
	}

	static CacheManager caffeine(String name, Option option, SideEffects effects, ClassLoader loader) {
		return create(new CaffeineCachingProvider().getCacheManager(null, loader), name,
				configuration(name, option, effects));
	}

	static CacheManager cache2k(String name, Option option, SideEffects effects, ClassLoader loader) {
		return create(new JCacheProvider().getCacheManager(URI.create(name), loader), name,
				(option == Option.NATIVE_WRITER)
						? ExtendedMutableConfiguration.of(Cache2kBuilder.of(Object.class, Object.class)
							.writer(effects.recorder(org.cache2k.io.CacheWriter.class)))
						: configuration(name, option, effects));
	}

	private static CacheManager create(javax.cache.CacheManager provided, String name,
			Configuration<?, ?> configuration) {
		provided.createCache(name, configuration);
		JCacheCacheManager manager = new JCacheCacheManager(provided);
		manager.initializeCaches();
		return manager;
	}

	private static Configuration<?, ?> configuration(String name, Option option, SideEffects effects) {
		MutableConfiguration<Object, Object> configuration = new MutableConfiguration<>()
			.setStoreByValue(option == Option.BY_VALUE);
		return switch (option) {
			case LOADER ->
				configuration.setReadThrough(true).setCacheLoaderFactory(() -> effects.recorder(CacheLoader.class));
			case WRITER ->
				configuration.setWriteThrough(true).setCacheWriterFactory(() -> effects.recorder(CacheWriter.class));
			case TIME_TO_IDLE -> configuration.setExpiryPolicyFactory(effects::timeToIdle);
			case STATISTICS -> {
				effects.countHitsWith(() -> hits(name));
				yield configuration.setStatisticsEnabled(true);
			}
			default -> configuration;
		};
	}

	private static long hits(String cache) {
		try {
			MBeanServer server = ManagementFactory.getPlatformMBeanServer();
			ObjectName pattern = new ObjectName("javax.cache:type=CacheStatistics,*,Cache=" + cache);
			return (Long) server.getAttribute(server.queryNames(pattern, null).iterator().next(), "CacheHits");
		}
		catch (JMException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
