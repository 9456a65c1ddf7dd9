package io.macula.gossip.integration.application;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.integration.fixture.Cluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the starter's features keep working when an application's listeners or
 * multicaster block, throw or have stopped.
 */
@ExtendWith(OutputCaptureExtension.class)
class ApplicationListenerIT {

	private static final String CACHES = "macula.gossip.cache.names=prices";

	private static volatile CompletableFuture<Void> release;

	private final Cluster cluster = new Cluster();

	@BeforeEach
	void reset() {
		release = new CompletableFuture<>();
	}

	@AfterEach
	void close() {
		release.complete(null);
		this.cluster.close();
	}

	@ParameterizedTest
	@ValueSource(classes = { Blocking.class, Throwing.class, StuckMulticaster.class })
	void blockingOrFailingListenersShouldNotPreventCacheClearingWhenAnInstanceIsLost(Class<?> application) {
		Cache prices = this.cluster.start("orders", application, CACHES).getBean(CacheManager.class).getCache("prices");
		ApplicationContext other = this.cluster.start("orders", Plain.class, CACHES);
		prices.put("ACME", 1);
		other.getBean(GossipClusterService.class).stop();
		Awaitility.await().until(() -> prices.get("ACME") == null);
	}

	@Test
	void blockedListenerShouldBeReportedOnceInTheLog(CapturedOutput output) {
		Blocking application = this.cluster.start("orders", Blocking.class).getBean(Blocking.class);
		this.cluster.start("orders", Plain.class, "spring.main.web-application-type=servlet")
			.getBean(ClusterEventPublisher.class)
			.publish(new Slow(1));
		Awaitility.await().until(() -> application.heartbeats.get() > 0);
		Awaitility.await()
			.atMost(Duration.ofSeconds(40))
			.during(Duration.ofSeconds(2))
			.untilAsserted(() -> assertThat(output.getOut())
				.containsOnlyOnce("A listener of membership events has been blocking")
				.containsOnlyOnce("A listener of cluster events has been blocking")
				.contains("Blocking.nodeUp(", "Blocking.slow("));
	}

	@Test
	void whenAsyncExecutorHasStoppedShouldStillCallSynchronousListenersWithoutLoggingAnError(CapturedOutput output) {
		ConfigurableApplicationContext stopping = this.cluster.start("orders", Asynchronous.class,
				"spring.task.execution.shutdown.await-termination=true",
				"spring.task.execution.shutdown.await-termination-period=20s");
		this.cluster.start("orders", Plain.class);
		stopping.getBean(Asynchronous.class).work();
		stopping.close();
		assertThat(output.getOut()).doesNotContain("ERROR", "TaskRejectedException");
		assertThat(release).isDone();
	}

	@ClusterEvent("slow")
	record Slow(int number) {
	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Plain {

	}

	static class Blocking extends Plain {

		final AtomicInteger heartbeats = new AtomicInteger();

		@EventListener(NodeUpEvent.class)
		void nodeUp() {
			release.join();
		}

		@EventListener(Slow.class)
		void slow() {
			release.join();
		}

		@EventListener(HeartbeatEvent.class)
		void heartbeat() {
			this.heartbeats.incrementAndGet();
		}

	}

	static class Throwing extends Plain {

		@Order(Ordered.HIGHEST_PRECEDENCE)
		@EventListener(NodeDownEvent.class)
		void nodeDown() {
			throw new IllegalStateException("expected");
		}

	}

	static class StuckMulticaster extends Plain {

		@Bean
		static SimpleApplicationEventMulticaster applicationEventMulticaster() {
			SimpleApplicationEventMulticaster multicaster = new SimpleApplicationEventMulticaster();
			multicaster.setTaskExecutor(new ConcurrentLinkedQueue<Runnable>()::add);
			return multicaster;
		}

	}

	@EnableAsync
	static class Asynchronous extends Plain {

		@Async
		void work() {
			LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
		}

		@Async
		@Order(1)
		@EventListener(NodeDownEvent.class)
		void asynchronous() {
		}

		@Order(2)
		@EventListener(NodeDownEvent.class)
		void synchronous() {
			release.complete(null);
		}

	}

}
