package io.macula.gossip.compatibility;

import java.util.Collection;
import java.util.concurrent.atomic.AtomicInteger;

import javax.cache.Cache;
import javax.cache.Caching;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.integration.CacheWriter;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cache.CacheManager;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * A JCache whose writer counts its deletions. The bean exists only if a test sets
 * {@code write-through}.
 */
@RestController
@ConditionalOnProperty("write-through")
public class WriteThroughCache {

	private static final AtomicInteger deletions = new AtomicInteger();

	@Bean
	static CacheManager cacheManager() {
		javax.cache.CacheManager manager = Caching.getCachingProvider().getCacheManager();
		manager.createCache("prices",
				new MutableConfiguration<>().setWriteThrough(true).setCacheWriterFactory(CountingWriter::new));
		return new JCacheCacheManager(manager);
	}

	@GetMapping("/deletions")
	String deletions() {
		return deletions.toString();
	}

	private static final class CountingWriter implements CacheWriter<Object, Object> {

		@Override
		public void write(Cache.Entry<?, ?> entry) {
		}

		@Override
		public void writeAll(Collection<Cache.Entry<?, ?>> entries) {
			entries.clear();
		}

		@Override
		public void delete(Object key) {
			deletions.incrementAndGet();
		}

		@Override
		public void deleteAll(Collection<?> keys) {
			deletions.addAndGet(keys.size());
			keys.clear();
		}

	}

}
