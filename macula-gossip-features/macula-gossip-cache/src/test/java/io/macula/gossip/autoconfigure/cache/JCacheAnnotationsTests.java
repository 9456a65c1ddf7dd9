package io.macula.gossip.autoconfigure.cache;

import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheRemoveAll;
import javax.cache.annotation.CacheResult;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link JCacheAnnotations}, which reads an attribute by name.
 */
class JCacheAnnotationsTests {

	@Test
	void cacheOfEachAnnotationShouldBeFound() {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		beans.registerBeanDefinition("shop", new RootBeanDefinition(Shop.class));
		assertThat(JCacheAnnotations.names(beans)).containsExactlyInAnyOrder("prices", "rates", "orders", "offers");
	}

	interface Shop {

		@CacheResult(cacheName = "prices")
		int price();

		@CachePut(cacheName = "rates")
		void setRate(int rate);

		@CacheRemove(cacheName = "orders")
		void cancel(String order);

		@CacheRemoveAll(cacheName = "offers")
		void endOffers();

	}

}
