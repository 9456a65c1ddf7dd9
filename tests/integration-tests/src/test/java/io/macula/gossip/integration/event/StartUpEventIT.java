package io.macula.gossip.integration.event;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.ClusterEventsMissedEvent;
import io.macula.gossip.event.PublishResult;
import io.macula.gossip.integration.fixture.Cluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for events and evictions that are published before an instance has found the
 * other instances. Most tests start the receiving node manually, to control when the
 * first link is established.
 */
@ExtendWith(OutputCaptureExtension.class)
class StartUpEventIT {

	private static final String CACHES = "macula.gossip.cache.names=prices";

	private static final String INTERVAL = "macula.gossip.interval=3s";

	private final Cluster cluster = new Cluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void eventsPublishedDuringStartUpShouldBeDeliveredInOrderOnceTheFirstLinkIsEstablished() {
		ApplicationContext receiver = stoppedReceiver();
		ApplicationContext sender = this.cluster.startUnconnected("orders", Task.class, CACHES, INTERVAL);
		CompletableFuture<PublishResult> result = sender.getBean(Task.class).result;
		assertThat(result).isNotDone();
		receiver.getBean(GossipClusterService.class).start();
		assertThat(result.join().delivered()).containsExactly(Cluster.name(receiver));
		sender.getBean(ClusterEventPublisher.class).publish(new Step("later"));
		Awaitility.await()
			.untilAsserted(() -> assertThat(receiver.getBean(Receiver.class).steps).containsExactly("constructed",
					"ready", "later"));
	}

	@Test
	void whenApplicationStopsBeforeItsFirstLinkShouldStillDeliverItsEventsAndEvictions() {
		ApplicationContext receiver = stoppedReceiver();
		Cache cache = receiver.getBean(CacheManager.class).getCache("prices");
		List.of("changed", "unchanged").forEach((key) -> cache.put(key, 1));
		ConfigurableApplicationContext task = this.cluster.startUnconnected("orders", Task.class, CACHES, INTERVAL);
		CompletableFuture<Void> closed = CompletableFuture.runAsync(task::close);
		Awaitility.await().during(Duration.ofSeconds(1)).until(() -> !closed.isDone());
		receiver.getBean(GossipClusterService.class).start();
		closed.join();
		assertThat(receiver.getBean(Receiver.class).steps).containsExactly("constructed", "ready");
		assertThat(cache.get("changed")).isNull();
		assertThat(cache.get("unchanged")).isNotNull();
	}

	@Test
	void whenEventBufferOverflowsDuringStartUpShouldReportTheDroppedEventsAsMissed(CapturedOutput output) {
		ApplicationContext receiver = stoppedReceiver();
		ClusterEventPublisher events = this.cluster.startUnconnected("orders", Receiver.class, INTERVAL)
			.getBean(ClusterEventPublisher.class);
		IntStream.range(0, 10).forEach((i) -> events.publish(new Step("x".repeat(1_000_000))));
		receiver.getBean(GossipClusterService.class).start();
		Receiver received = receiver.getBean(Receiver.class);
		Awaitility.await().until(() -> received.steps.size() == 8 && received.missed.get() == 2);
		assertThat(output.getOut()).containsOnlyOnce("while this node is joining");
	}

	@Test
	void eventPublishedWhileNoOtherInstanceExistsShouldNotBeReplayedToLaterInstances() {
		ApplicationContext alone = this.cluster.start("orders", Task.class, CACHES, "macula.gossip.interval=300ms");
		assertThat(alone.getBean(Task.class).result.join()).isEqualTo(new PublishResult(List.of(), List.of()));
		Receiver later = this.cluster.start("orders", Receiver.class, "macula.gossip.interval=300ms")
			.getBean(Receiver.class);
		alone.getBean(ClusterEventPublisher.class).publish(new Step("later"));
		Awaitility.await().untilAsserted(() -> assertThat(later.steps).containsExactly("later"));
	}

	@Test
	void blockedCompletionCallbacksShouldNotPreventPublishingLaterEvents() {
		this.cluster.start("orders", Receiver.class);
		ClusterEventPublisher events = this.cluster.start("orders", Receiver.class)
			.getBean(ClusterEventPublisher.class);
		CompletableFuture<Void> end = new CompletableFuture<>();
		Thread publisher = Thread.currentThread();
		AtomicLong called = new AtomicLong();
		try {
			for (int i = 0; i < 100; i++) {
				events.publish(new Step("blocking")).thenRun(() -> {
					called.incrementAndGet();
					if (Thread.currentThread() != publisher) {
						end.join();
					}
				});
			}
			Awaitility.await().until(() -> called.get() == 100);
			assertThat(events.publish(new Step("later"))).succeedsWithin(Duration.ofSeconds(10));
		}
		finally {
			end.complete(null);
		}
	}

	private ApplicationContext stoppedReceiver() {
		return this.cluster.startUnconnected("orders", Receiver.class, CACHES, INTERVAL,
				"macula.gossip.auto-startup=false");
	}

	@ClusterEvent("step")
	record Step(String name) {
	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Receiver {

		private final List<String> steps = new CopyOnWriteArrayList<>();

		private final AtomicLong missed = new AtomicLong();

		@EventListener
		void step(Step step) {
			this.steps.add(step.name());
		}

		@EventListener
		void missed(ClusterEventsMissedEvent event) {
			this.missed.addAndGet(event.getCount());
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Task {

		private final ClusterEventPublisher events;

		private final ClusterCaches caches;

		private volatile CompletableFuture<PublishResult> result;

		Task(ClusterEventPublisher events, ClusterCaches caches) {
			this.events = events;
			this.caches = caches;
			events.publish(new Step("constructed")).join();
		}

		@EventListener(ApplicationReadyEvent.class)
		void ready() {
			this.result = this.events.publish(new Step("ready"));
			this.caches.evict("prices", "changed");
		}

	}

}
