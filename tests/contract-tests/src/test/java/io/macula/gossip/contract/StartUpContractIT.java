package io.macula.gossip.contract;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.service.GossipClusterBuilderCustomizer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests events and evictions that are sent during bean creation. They must reach the
 * running instances, even if the sending node starts slowly.
 */
class StartUpContractIT {

	private static final String[] PROPERTIES = { "macula.gossip.cache.names=prices",
			"spring.cache.cache-names=prices" };

	private final Cluster cluster = Cluster.onLoopback();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 300 })
	void eventAndEvictionSentBeforeTheNodeStartsShouldStillBeDelivered(long startMillis) {
		ApplicationContext receiver = this.cluster.start(Receiver.class, PROPERTIES);
		Cache prices = receiver.getBean(CacheManager.class).getCache("prices");
		List.of("changed", "unchanged").forEach((key) -> prices.put(key, 1));
		this.cluster.start(Sender.class, (beans) -> beans.registerBean(GossipClusterBuilderCustomizer.class,
				() -> slowStart(Duration.ofMillis(startMillis), prices)), PROPERTIES);
		Awaitility.await().untilAsserted(() -> {
			assertThat(receiver.getBean(Receiver.class).events).containsExactly(new Imported("prices"));
			assertThat(prices.get("changed")).isNull();
		});
		assertThat(prices.get("unchanged")).isNotNull();
	}

	/**
	 * Delay the node's start by blocking its first read of the clock. That read happens
	 * inside {@code start()}, so the delay imitates slow class loading in a newly started
	 * JVM.
	 */
	private static GossipClusterBuilderCustomizer slowStart(Duration delay, Cache remote) {
		AtomicBoolean first = new AtomicBoolean(true);
		InstantSource clock = () -> {
			if (first.getAndSet(false)) {
				Awaitility.await("the remote entry stays cached until the sending node has started")
					.pollInterval(Duration.ofMillis(1))
					.during(delay)
					.until(() -> remote.get("changed") != null);
			}
			return Instant.now();
		};
		return (builder) -> builder.clock(clock.withZone(ZoneOffset.UTC));
	}

	@ClusterEvent("imported")
	record Imported(String table) {
	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Receiver {

		private final List<Imported> events = new CopyOnWriteArrayList<>();

		@EventListener
		void imported(Imported event) {
			this.events.add(event);
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Sender {

		Sender(ClusterEventPublisher events, ClusterCaches caches) {
			events.publish(new Imported("prices"));
			caches.evict("prices", "changed");
		}

	}

}
