package io.macula.gossip.integration.leader;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.leader.LeadershipRevokedEvent;
import io.macula.gossip.leader.proxy.AdviceOrderPostProcessor;
import io.macula.gossip.leader.proxy.LeaderOnlyPostProcessor;
import io.macula.gossip.testing.Candidates;
import io.macula.gossip.testing.HandoverLog;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.resilience.annotation.RetryAnnotationBeanPostProcessor;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@code @LeaderOnly} start-up tasks, and for the warnings about jobs that were
 * due but ran on no instance.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class LeaderRuleIT {

	private static final List<String> runs = new CopyOnWriteArrayList<>();

	private static volatile CompletableFuture<Void> release;

	private final Cluster cluster = new Cluster();

	@BeforeEach
	void reset() {
		runs.clear();
		release = new CompletableFuture<>();
	}

	@AfterEach
	void close(CapturedOutput output) {
		release.complete(null);
		this.cluster.close();
		HandoverLog.assertNoTimeout(output);
	}

	@Test
	void newVersionShouldRunItsStartUpTasksAfterTakingOverFromTheOldVersion(CapturedOutput output) {
		ConfigurableApplicationContext first = start(Migration.class, "v1");
		ConfigurableApplicationContext second = start(Migration.class, "v1");
		start(Migration.class, "v2", "cron=* * * * * *");
		first.close();
		Awaitility.await().until(() -> runs.size() == 4);
		start(Migration.class, "v2", "cron=* * * * * *");

		second.close();
		Awaitility.await()
			.untilAsserted(() -> assertThat(runs).containsOnlyOnce("runner v2", "delayed v2").contains("cron v2"));
		assertThat(output.getOut()).doesNotContain("do not run", "runs of", "stops before");
	}

	@Test
	void newLeaderShouldRunAllCommandLineRunnersWhenThePreviousLeaderIsLostMidway() {
		ApplicationContext first = start(Runners.class, "old");
		ApplicationContext second = start(Runners.class, "blocked");
		start(Runners.class, "new");
		first.getBean(Leadership.class).yield();
		Awaitility.await().until(() -> runs.contains("blocked 2"));
		second.getBean(GossipClusterService.class).stop();
		Awaitility.await().untilAsserted(() -> assertThat(runs).endsWith("blocked 2", "new 1", "new 2", "new 3"));
	}

	@Test
	void newLeaderShouldDelayACommandLineRunnerWhileThePreviousLeaderStillRunsIt() {
		ApplicationContext first = start(Runners.class, "blocked");
		start(Runners.class, "new");
		first.getBean(Leadership.class).yield();
		// The new leader must start its first CommandLineRunner promptly. The 10 s limit
		// keeps the test from passing merely because the 20 s handover timeout expired.
		Awaitility.await()
			.atMost(Duration.ofSeconds(10))
			.during(Duration.ofMillis(500))
			.untilAsserted(() -> assertThat(runs).endsWith("blocked 2", "new 1"));
		release.complete(null);
		Awaitility.await().untilAsserted(() -> assertThat(runs).endsWith("new 1", "new 2", "new 3"));
	}

	@Test
	void whenShutdownInterruptsAStartUpTaskShouldLogOneLineWithoutAStackTrace(CapturedOutput output) {
		// With a custom Leadership bean, the shutdown interrupts the task instead of
		// waiting for it
		Leadership leadership = mock(Leadership.class);
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			context.registerBean(Leadership.class, () -> leadership);
			context.register(LeaderOnlyPostProcessor.class, Endless.class);
			context.refresh();
			given(leadership.isLeader()).willReturn(true);
			context.publishEvent(new LeadershipGrantedEvent(leadership));
			Awaitility.await().until(() -> runs.contains("endless"));
		}
		Awaitility.await().until(() -> output.getOut().contains("InterruptedException"));
		assertThat(output.getOut()).containsOnlyOnce("stopped before").doesNotContain("ERROR", "\tat ");
	}

	@Test
	void shutdownShouldWaitForAReactiveJobStartedByTheThreadThatClosesTheContext() {
		ConfigurableApplicationContext context = start(Reactive.class, "only");
		CompletableFuture<Long> job = context.getBean(Reactive.class).run().toFuture();
		context.close();
		assertThat(job).isCompletedWithValue(0L);
	}

	@Test
	void whenACronJobWasDueWhileThereWasNoLeaderShouldReportTheMissedRuns(CapturedOutput output) {
		String[] properties = { "cron=* * * * * *", "macula.gossip.leader.minimum-nodes=2" };
		ApplicationContext first = launch(Migration.class, "first", properties);
		Awaitility.await().until(() -> count(first, "skipped") >= 6);
		start(Migration.class, "second", properties);
		Awaitility.await()
			.untilAsserted(() -> assertThat(output.getOut())
				.containsPattern("WARN.* runs of .*cron\\(\\), due from \\d{4}-.* may have been missed"));
		assertThat(count(first, "missed")).isGreaterThanOrEqualTo(3);
	}

	@Test
	void whenAnApplicationExitsBeforeTheElectionEndsShouldWarnOfTheSkippedTask(CapturedOutput output) {
		this.cluster
			.startUnconnected("orders", Runners.class, "macula.gossip.leader.enabled=true",
					"macula.gossip.interval=30s", "label=tool")
			.close();
		assertThat(runs).isEmpty();
		assertThat(output.getOut()).containsPattern("WARN.*first.run\\(String\\[]\\).*SpringApplication.exit");
	}

	@Test
	void handoverShouldWaitForAnAsynchronousListenerOfLeadershipRevokedEvent(CapturedOutput output) {
		ApplicationContext first = start(AsynchronousEvents.class, "first", "cron=* * * * * *");
		Leadership second = start(AsynchronousEvents.class, "second", "cron=* * * * * *").getBean(Leadership.class);
		first.getBean(Leadership.class).yield();
		Awaitility.await().during(Duration.ofMillis(2500)).until(() -> !second.isLeader());
		release.complete(null);
		// The second instance must take over as soon as the LeadershipRevokedEvent
		// listener returns. The 10 s limit keeps the test from passing merely because the
		// 20 s handover timeout expired.
		Awaitility.await().atMost(Duration.ofSeconds(10)).until(second::isLeader);
		Awaitility.await().untilAsserted(() -> assertThat(output.getOut()).containsPattern("WARN.*(was|were) missed"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void whenAJobIsRetriedShouldCheckLeadershipOnlyOnce(boolean retryRegisteredFirst) {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			Leadership leadership = mock(Leadership.class);
			given(leadership.isLeader()).willReturn(true, false);
			RetryAnnotationBeanPostProcessor retry = new RetryAnnotationBeanPostProcessor();
			retry.setOrder(retryRegisteredFirst ? 0 : Ordered.LOWEST_PRECEDENCE - 1);
			context.registerBean(Leadership.class, () -> leadership);
			context.register(LeaderOnlyPostProcessor.class, AdviceOrderPostProcessor.class, Retried.class);
			context.registerBean(RetryAnnotationBeanPostProcessor.class, () -> retry);
			context.refresh();
			assertThatIllegalStateException().isThrownBy(context.getBean(Retried.class)::run);
			assertThat(runs).hasSize(4);
		}
	}

	private ConfigurableApplicationContext start(Class<?> source, String label, String... properties) {
		ConfigurableApplicationContext context = launch(source, label, properties);
		Candidates.awaitQueued(context.getBean(Leadership.class));
		Awaitility.await()
			.during(Duration.ofMillis(300))
			.until(() -> context.getBean(Leadership.class).getLeader().isPresent());
		return context;
	}

	private ConfigurableApplicationContext launch(Class<?> source, String label, String... properties) {
		return this.cluster.start("orders", source, Stream
			.concat(Stream.of(properties),
					Stream.of("macula.gossip.leader.enabled=true", "macula.gossip.interval=700ms",
							"macula.gossip.failure-detection.probe-timeout=10s", HandoverLog.DEBUG, "label=" + label))
			.toArray(String[]::new));
	}

	private static double count(ApplicationContext context, String meter) {
		return context.getBean(MeterRegistry.class).get("macula.gossip.leader." + meter).functionCounter().count();
	}

	@EnableAutoConfiguration
	@EnableScheduling
	static class Migration implements CommandLineRunner {

		@Value("${label}")
		private String label;

		@Override
		@LeaderOnly
		public void run(String... arguments) {
			runs.add("runner " + this.label);
		}

		@LeaderOnly
		@Scheduled(initialDelay = 1)
		void delayed() {
			runs.add("delayed " + this.label);
		}

		@LeaderOnly
		@Scheduled(cron = "${cron:-}")
		void cron() {
			runs.add("cron " + this.label);
		}

	}

	static class AsynchronousEvents extends Migration {

		@Bean
		static SimpleApplicationEventMulticaster applicationEventMulticaster() {
			SimpleApplicationEventMulticaster multicaster = new SimpleApplicationEventMulticaster();
			multicaster.setTaskExecutor(new SimpleAsyncTaskExecutor());
			return multicaster;
		}

		@EventListener(LeadershipRevokedEvent.class)
		void revoked() {
			release.join();
		}

	}

	@EnableAutoConfiguration
	static class Runners {

		@Value("${label}")
		private String label;

		@Bean
		@Order(1)
		Step first() {
			return new Step(this.label + " 1");
		}

		@Bean
		@Order(2)
		Step second() {
			return new Step(this.label + " 2");
		}

		@Bean
		@Order(3)
		Step third() {
			return new Step(this.label + " 3");
		}

	}

	static class Step implements CommandLineRunner {

		private final String name;

		Step(String name) {
			this.name = name;
		}

		@Override
		@LeaderOnly
		public void run(String... arguments) {
			runs.add(this.name);
			if (this.name.equals("blocked 2")) {
				release.join();
			}
		}

	}

	static class Retried {

		@LeaderOnly
		@Retryable(delay = 1)
		void run() {
			runs.add("attempt");
			throw new IllegalStateException("expected");
		}

	}

	static class Endless {

		@LeaderOnly
		@EventListener(ContextRefreshedEvent.class)
		void run() throws Exception {
			runs.add("endless");
			release.get();
		}

	}

	@EnableAutoConfiguration
	static class Reactive {

		@LeaderOnly
		Mono<Long> run() {
			return Mono.delay(Duration.ofSeconds(1));
		}

	}

}
