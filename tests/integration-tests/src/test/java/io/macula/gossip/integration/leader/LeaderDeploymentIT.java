package io.macula.gossip.integration.leader;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.testing.HandoverLog;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for how often {@code @LeaderOnly} jobs run while instances are replaced.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class LeaderDeploymentIT {

	private static final List<String> runs = new CopyOnWriteArrayList<>();

	private static final Semaphore mayEnd = new Semaphore(0);

	private final Cluster cluster = new Cluster();

	@BeforeEach
	void reset() {
		runs.clear();
		mayEnd.drainPermits();
	}

	@AfterEach
	void close(CapturedOutput output) {
		mayEnd.release(1000);
		this.cluster.close();
		HandoverLog.assertNoTimeout(output);
	}

	@Test
	void rollingRestartShouldRunADailyJobOnlyOnceDespiteSeveralLeaderChanges() {
		List<ConfigurableApplicationContext> instances = new ArrayList<>();
		instances.add(start(DailyJob.class, "old", "macula.gossip.leader.minimum-nodes=3"));
		instances.add(start(DailyJob.class, "old", "macula.gossip.leader.minimum-nodes=3"));
		instances.add(start(DailyJob.class, "old", "macula.gossip.leader.minimum-nodes=3"));
		awaitRuns("old");
		for (int i = 0; i < 3; i++) {
			ConfigurableApplicationContext leader = awaitLeader(instances);
			ConfigurableApplicationContext added = start(DailyJob.class, "new");
			instances.add(added);
			awaitFollower(added);
			instances.remove(leader);
			leader.close();
		}
		awaitRuns("old", "new");

		ConfigurableApplicationContext leader = awaitLeader(instances);
		instances.remove(leader);
		leader.close();
		awaitLeader(instances);
		awaitRuns("old", "new");
	}

	@Test
	void newLeaderShouldDelayOnlyTheJobThatThePreviousLeaderStillRuns() {
		ConfigurableApplicationContext first = start(LongJob.class, "first", "spring.task.scheduling.pool.size=2");
		Awaitility.await().until(() -> runs.contains("long begins on first"));
		awaitFollower(start(LongJob.class, "second", "spring.task.scheduling.pool.size=2"));
		CompletableFuture<Void> closed = CompletableFuture.runAsync(first::close);
		// The second instance must take over while the long job is still running. The
		// 10 s limit keeps the test from passing merely because the 20 s handover timeout
		// expired.
		Awaitility.await().atMost(Duration.ofSeconds(10)).until(() -> runs.contains("short on second"));
		assertThat(closed).isNotDone();
		Awaitility.await().during(Duration.ofSeconds(1)).until(() -> !runs.contains("long begins on second"));

		mayEnd.release();
		// The new leader must start the long job as soon as the old leader finishes it.
		// The 10 s limit keeps the test from passing merely because the old leader's 20 s
		// shutdown timeout expired.
		Awaitility.await().atMost(Duration.ofSeconds(10)).until(() -> runs.contains("long begins on second"));
		assertThat(runs).containsSubsequence("long ends on first", "long begins on second");
		closed.join();
	}

	@Test
	void catchUpRunShouldUseTheLatestInstanceOfARefreshScopedBean() {
		ConfigurableApplicationContext first = start(RefreshedJob.class, "first");
		Awaitility.await().until(() -> runs.size() == 1);
		ApplicationContext second = start(RefreshedJob.class, "second");
		awaitFollower(second);
		List<WeakReference<?>> generations = new ArrayList<>();
		for (int i = 1; i <= 3; i++) {
			awaitSkipped(second, i);
			second.getBean(org.springframework.cloud.context.scope.refresh.RefreshScope.class).refreshAll();
			generations.add(second.getBean(Generation.class).reference());
		}
		awaitSkipped(second, 4);
		// Poll slowly, because each System.gc() call pauses both nodes
		Awaitility.await().pollInterval(Duration.ofMillis(100)).until(() -> {
			System.gc();
			return generations.get(0).get() == null && generations.get(1).get() == null;
		});
		first.close();
		awaitRuns(runs.get(0), "generation " + second.getBean(Generation.class).number());
	}

	@Test
	void scheduledRunShouldBeSkippedWhileTheJobIsAlreadyRunningToCatchUp() {
		ApplicationContext context = start(DelayedJob.class, "only");
		Awaitility.await().until(() -> runs.size() == 1);
		Awaitility.await().during(Duration.ofMillis(2 * DelayedJob.DELAY)).until(() -> runs.size() == 1);
		mayEnd.release();
		Awaitility.await().until(() -> runs.size() == 2);

	}

	@Test
	void twoBeansOfTheSameClassShouldCountAsSeparateJobs() {
		ApplicationContext first = start(TwoJobs.class, "first");
		awaitLeader(List.of(first));
		ApplicationContext second = start(TwoJobs.class, "second");
		awaitFollower(second);
		awaitRuns("invoices", "reports");

		AvailabilityChangeEvent.publish(first, ReadinessState.REFUSING_TRAFFIC);
		awaitRuns("invoices", "reports", "invoices", "reports");
	}

	@Test
	void catchUpRunShouldUseTheApplicationsSchedulingConfiguration() {
		ApplicationContext context = start(ConfiguredScheduling.class, "only");
		awaitRuns("async on task-1", "failing on custom-1", "handled broken");
		assertThat(context.getBean(MeterRegistry.class)
			.get("tasks.scheduled.execution")
			.tags("code.function", "failing", "outcome", "ERROR")
			.timer()
			.count()).isOne();
	}

	private ConfigurableApplicationContext start(Class<?> source, String label, String... properties) {
		List<String> all = new ArrayList<>(List.of(properties));
		all.addAll(List.of("macula.gossip.leader.enabled=true", HandoverLog.DEBUG, "label=" + label));
		return this.cluster.start("orders", source, all.toArray(String[]::new));
	}

	private static <C extends ApplicationContext> C awaitLeader(List<C> instances) {
		return Awaitility.await()
			.until(() -> instances.stream().filter((each) -> each.getBean(Leadership.class).isLeader()).toList(),
					(leaders) -> leaders.size() == 1)
			.get(0);
	}

	private static void awaitFollower(ApplicationContext context) {
		Awaitility.await().until(() -> context.getBean(Leadership.class).getLeader().isPresent());
	}

	private static void awaitRuns(String... expected) {
		Awaitility.await()
			.during(Duration.ofMillis(700))
			.untilAsserted(() -> assertThat(runs).containsExactlyInAnyOrder(expected));
	}

	private static void awaitSkipped(ApplicationContext context, int calls) {
		Awaitility.await().until(() -> skipped(context) >= calls);
	}

	private static double skipped(ApplicationContext context) {
		return context.getBean(MeterRegistry.class).get("macula.gossip.leader.skipped").functionCounter().count();
	}

	@EnableAutoConfiguration
	@EnableScheduling
	static class DailyJob {

		@Value("${label}")
		private String label;

		@LeaderOnly
		@Scheduled(fixedRate = 24, timeUnit = TimeUnit.HOURS)
		void run() {
			runs.add(this.label);
		}

	}

	@EnableAutoConfiguration
	@EnableScheduling
	static class LongJob {

		@Value("${label}")
		private String label;

		@LeaderOnly
		@Scheduled(fixedRate = 24, timeUnit = TimeUnit.HOURS)
		void longJob() {
			runs.add("long begins on " + this.label);
			mayEnd.acquireUninterruptibly();
			runs.add("long ends on " + this.label);
		}

		@LeaderOnly
		@Scheduled(cron = "* * * * * *")
		void shortJob() {
			runs.add("short on " + this.label);
		}

	}

	@EnableAutoConfiguration
	@EnableScheduling
	static class RefreshedJob {

		@Bean
		@RefreshScope
		Generation generation() {
			return new Generation();
		}

	}

	static class Generation {

		private static final AtomicInteger count = new AtomicInteger();

		private final int number = count.incrementAndGet();

		int number() {
			return this.number;
		}

		WeakReference<?> reference() {
			return new WeakReference<>(this);
		}

		@LeaderOnly
		@Scheduled(fixedRate = 24, timeUnit = TimeUnit.HOURS)
		void run() {
			runs.add("generation " + this.number);
		}

	}

	@EnableAutoConfiguration
	@EnableScheduling
	static class DelayedJob {

		static final long DELAY = 2000;

		@LeaderOnly
		@Scheduled(fixedDelay = DELAY)
		void run() {
			runs.add("run");
			mayEnd.acquireUninterruptibly();
		}

	}

	@EnableAutoConfiguration
	@EnableScheduling
	static class TwoJobs {

		@Bean
		Named invoices() {
			return new Named("invoices");
		}

		@Bean
		Named reports() {
			return new Named("reports");
		}

	}

	static class Named {

		private final String name;

		Named(String name) {
			this.name = name;
		}

		@LeaderOnly
		@Scheduled(fixedRate = 24, timeUnit = TimeUnit.HOURS)
		void run() {
			runs.add(this.name);
		}

	}

	@EnableAutoConfiguration
	@EnableScheduling
	@EnableAsync(proxyTargetClass = true)
	static class ConfiguredScheduling implements SchedulingConfigurer {

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
			scheduler.setThreadNamePrefix("custom-");
			scheduler.setDaemon(true);
			scheduler.setErrorHandler((failure) -> runs.add("handled " + failure.getMessage()));
			scheduler.initialize();
			registrar.setScheduler(scheduler);
		}

		@LeaderOnly
		@Scheduled(fixedRate = 24, timeUnit = TimeUnit.HOURS)
		void failing() {
			runs.add("failing on " + Thread.currentThread().getName());
			throw new IllegalStateException("broken");
		}

		@Async
		@LeaderOnly
		@Scheduled(fixedRate = 24, timeUnit = TimeUnit.HOURS)
		void async() {
			runs.add("async on " + Thread.currentThread().getName().replaceAll("\\d+$", "1"));
		}

	}

}
