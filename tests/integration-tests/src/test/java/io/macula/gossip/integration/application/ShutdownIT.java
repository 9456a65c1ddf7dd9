package io.macula.gossip.integration.application;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipHandler;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.PublishResult;
import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipRevokedEvent;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.task.ThreadPoolTaskExecutorBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for what an application does while it stops.
 */
@ExtendWith(OutputCaptureExtension.class)
class ShutdownIT {

	private static final String CACHES = "macula.gossip.cache.names=prices";

	private final Cluster cluster = new Cluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "executor=pool", "spring.task.execution.shutdown.await-termination=true", "executor=simple" })
	void shutdownShouldWaitForAsyncTasksBeforeLeavingTheCluster(String executor) {
		ConfigurableApplicationContext stopping = this.cluster.start("orders", Application.class, CACHES, executor,
				"spring.task.execution.shutdown.await-termination-period=20s");
		ApplicationContext other = this.cluster.start("orders", Application.class, CACHES);
		Cache prices = other.getBean(CacheManager.class).getCache("prices");
		prices.put("ACME", 1);
		prices.put("other", 1);
		Application application = stopping.getBean(Application.class);
		CompletableFuture<PublishResult> result = stopping.getBean(Tasks.class).finishLate(application.closing);
		stopping.close();

		assertThat(result).succeedsWithin(Duration.ZERO)
			.isEqualTo(new PublishResult(List.of(Cluster.name(other)), List.of()));
		assertThat(application.down).containsExactly(NodeDownReason.STOPPED);
		Awaitility.await().until(() -> prices.get("ACME") == null && !other.getBean(Application.class).down.isEmpty());
		Awaitility.await().during(Duration.ofMillis(300)).until(() -> prices.get("other") != null);
	}

	@Test
	void publishingShouldFailAndEvictingShouldWarnAfterTheNodeHasLeftTheCluster(CapturedOutput output) {
		ApplicationContext context = this.cluster.start("orders", Application.class, CACHES);
		context.getBean(GossipClusterService.class).stop();
		assertThat(context.getBean(ClusterEventPublisher.class).publish(new Note("late"))).failsWithin(Duration.ZERO)
			.withThrowableOfType(ExecutionException.class)
			.withMessageContaining("has left the cluster");
		context.getBean(Prices.class).evict("ACME");
		assertThat(output.getOut()).containsPattern("WARN.*'note'.*has left the cluster")
			.containsPattern("WARN.*'prices'.*has left the cluster");
	}

	@ParameterizedTest
	@ValueSource(strings = { "event", "handler", "membership", "leader", "job" })
	void shutdownShouldNotInterruptTheThreadThatClosesTheContext(String closer) {
		ApplicationContext other = this.cluster.start("orders", Application.class);
		ConfigurableApplicationContext context = this.cluster.start("orders", Closer.class,
				"macula.gossip.leader.enabled=true", "macula.gossip.interval=300ms");
		Closer bean = context.getBean(Closer.class);
		Leadership leadership = context.getBean(Leadership.class);
		Awaitility.await().until(leadership::isLeader);
		bean.on = closer;
		switch (closer) {
			case "event" -> other.getBean(ClusterEventPublisher.class).publish(new Note("stop"));
			case "handler" ->
				other.getBean(GossipClusterService.class).getMessenger().send(Cluster.name(context), "stop", "now");
			case "membership" -> other.getBean(GossipClusterService.class).stop();
			case "job" -> new Thread(() -> context.getBean(Job.class).run(() -> bean.closeOn("job"))).start();
			default -> leadership.yield();
		}
		assertThat(bean.interrupted).succeedsWithin(Duration.ofSeconds(15)).isEqualTo(false);
	}

	@Test
	void closingTheContextShouldLeakNoThreads() {
		Set<Thread> before = Thread.getAllStackTraces().keySet();
		String[] features = { CACHES, "macula.gossip.leader.enabled=true", "spring.cloud.bus.enabled=true",
				"macula.gossip.peers=localhost" };
		ApplicationContext first = this.cluster.start("orders", Application.class, features);
		ApplicationContext second = this.cluster.start("orders", Application.class, features);
		second.getBean(CacheManager.class).getCache("prices").put("ACME", 1);
		first.getBean(Prices.class).evict("ACME");
		first.getBean(ClusterEventPublisher.class).publish(new Note("hello")).join();
		Awaitility.await().until(() -> first.getBean(Leadership.class).getLeader().isPresent());
		this.cluster.close();
		assertThat(Thread.getAllStackTraces().keySet()).filteredOn((thread) -> !before.contains(thread))
			.extracting(Thread::getName)
			.noneMatch((name) -> name.startsWith("gossip") || name.startsWith("macula"));
	}

	@ClusterEvent("note")
	record Note(String text) {
	}

	@EnableAutoConfiguration
	@EnableCaching
	@EnableAsync
	@Import({ Prices.class, Tasks.class })
	static class Application {

		private final CountDownLatch closing = new CountDownLatch(1);

		private final List<NodeDownReason> down = new CopyOnWriteArrayList<>();

		@Bean
		@ConditionalOnProperty(name = "executor", havingValue = "simple")
		static SimpleAsyncTaskExecutor taskExecutor() {
			SimpleAsyncTaskExecutor executor = new SimpleAsyncTaskExecutor();
			executor.setTaskTerminationTimeout(20_000);
			return executor;
		}

		@Bean("taskExecutor")
		@ConditionalOnProperty(name = "executor", havingValue = "pool", matchIfMissing = true)
		static ThreadPoolTaskExecutor pool(ThreadPoolTaskExecutorBuilder builder) {
			return builder.build();
		}

		@EventListener(ContextClosedEvent.class)
		void closing() {
			this.closing.countDown();
		}

		@EventListener
		void down(NodeDownEvent event) {
			this.down.add(event.getReason());
		}

		@EventListener
		void note(Note note) {
		}

	}

	static class Prices {

		@CacheEvict("prices")
		void evict(String symbol) {
		}

	}

	static class Tasks {

		private final Prices prices;

		private final ClusterEventPublisher events;

		Tasks(Prices prices, ClusterEventPublisher events) {
			this.prices = prices;
			this.events = events;
		}

		@Async("taskExecutor")
		CompletableFuture<PublishResult> finishLate(CountDownLatch closing) {
			Awaitility.await().during(Duration.ofSeconds(1)).until(() -> closing.getCount() == 0);
			this.prices.evict("ACME");
			return this.events.publish(new Note("late"));
		}

	}

	static class Job {

		@LeaderOnly
		void run(Runnable work) {
			work.run();
		}

	}

	@Import(Job.class)
	@EnableAutoConfiguration
	static class Closer {

		private final CompletableFuture<Boolean> interrupted = new CompletableFuture<>();

		private final ConfigurableApplicationContext context;

		private volatile String on = "";

		Closer(ConfigurableApplicationContext context) {
			this.context = context;
		}

		@EventListener(Note.class)
		void event() {
			closeOn("event");
		}

		@GossipHandler("stop")
		void handler(String when) {
			closeOn("handler");
		}

		@EventListener(NodeDownEvent.class)
		void membership() {
			closeOn("membership");
		}

		@EventListener(LeadershipRevokedEvent.class)
		void leader() {
			closeOn("leader");
		}

		private void closeOn(String trigger) {
			if (this.on.equals(trigger)) {
				this.on = "";
				this.context.close();
				this.interrupted.complete(Thread.currentThread().isInterrupted());
			}
		}

	}

}
