package io.macula.gossip.cache.direct;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.CommandLineRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClassCode}, which knows other libraries' methods and annotations by
 * name.
 */
class ClassCodeTests {

	@ParameterizedTest
	@ValueSource(classes = { Evicts.class, EvictsIfPresent.class, Clears.class, Invalidates.class })
	void eachWayToEvictShouldBeFound(Class<?> type) {
		assertThat(new ClassCode(type).evicts()).isTrue();
	}

	@Test
	void evictionInACallbackShouldNotCount() {
		assertThat(new ClassCode(Callbacks.class).evicts()).isFalse();
	}

	@Test
	void classThatListsTheCachesShouldNameEveryCache() {
		assertThat(new ClassCode(ListsCaches.class).names("prices"::equals)).isTrue();
	}

	static class Evicts {

		void change(Cache cache) {
			cache.evict("a");
		}

	}

	static class EvictsIfPresent {

		void change(Cache cache) {
			cache.evictIfPresent("a");
		}

	}

	static class Clears {

		void change(Cache cache) {
			cache.clear();
		}

	}

	static class Invalidates {

		void change(Cache cache) {
			cache.invalidate();
		}

	}

	static class ListsCaches {

		Object names(CacheManager manager) {
			return manager.getCacheNames();
		}

	}

	static class Callbacks implements InitializingBean, DisposableBean, CommandLineRunner,
			ApplicationListener<ApplicationEvent>, MessageListener {

		private Cache cache;

		@EventListener(String.class)
		void listen() {
			this.cache.clear();
		}

		@Scheduled(cron = "@daily")
		void daily() {
			this.cache.clear();
		}

		@Scheduled(cron = "@daily")
		@Scheduled(cron = "@hourly")
		void repeated() {
			this.cache.clear();
		}

		@PostConstruct
		void open() {
			this.cache.clear();
		}

		@PreDestroy
		void close() {
			this.cache.clear();
		}

		@Override
		public void afterPropertiesSet() {
			this.cache.clear();
		}

		@Override
		public void destroy() {
			this.cache.clear();
		}

		@Override
		public void run(String... arguments) {
			this.cache.clear();
		}

		@Override
		public void onApplicationEvent(ApplicationEvent event) {
			this.cache.clear();
		}

		@Override
		public void onMessage(Message message) {
			this.cache.clear();
		}

	}

}
