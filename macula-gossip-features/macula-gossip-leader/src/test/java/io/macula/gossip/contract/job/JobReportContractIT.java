package io.macula.gossip.contract.job;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.leader.LeaderOnly;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.SchedulingConfigurer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the log messages and meters for leader-only jobs. The starter logs unexpected
 * behaviour once, such as a call that is skipped because there is no leader yet. The
 * meters do not count skipped calls as runs.
 */
@ExtendWith(OutputCaptureExtension.class)
class JobReportContractIT {

	private final Cluster cluster = Cluster.inMemory();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void starterShouldWarnWhenABeanCallsItsOwnLeaderOnlyMethod(CapturedOutput output) {
		start(SelfCalls.class);
		assertThat(Warnings.in(output)).allMatch((line) -> line.contains("another bean"))
			.noneMatch((line) -> line.contains("lambda$"))
			.map((line) -> line.replaceFirst(".*SelfCalls\\.(\\w+) .*", "$1"))
			.containsExactlyInAnyOrder("direct", "reference", "lambda", "anonymous", "withArgument", "viaPrivate",
					"inherited");
	}

	@Test
	void whenACallIsSkippedBeforeALeaderIsElectedShouldWarnOnce(CapturedOutput output) {
		ApplicationContext context = this.cluster.start(Application.class, "macula.gossip.leader.enabled=true",
				"macula.gossip.leader.minimum-nodes=2");
		context.getBean(Jobs.class).run(() -> {
		});
		Awaitility.await().until(() -> !Warnings.in(output).isEmpty());
		context.getBean(Jobs.class).run(() -> {
		});
		this.cluster.close();
		assertThat(Warnings.in(output)).singleElement().asString().contains("jobs.run(Runnable)", "@Scheduled");
	}

	@Test
	void whenAFrequentJobIsSkippedAtStartUpShouldNotWarn(CapturedOutput output) {
		start(Frequent.class);
		ApplicationContext follower = start(Frequent.class);
		FunctionCounter skipped = follower.getBean(MeterRegistry.class)
			.get("macula.gossip.leader.skipped")
			.functionCounter();
		double before = skipped.count();
		Awaitility.await().until(() -> skipped.count() > before + 25);
		this.cluster.close();
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void dailyTaskShouldRunOnceOnEachInstanceThatComesToLead() {
		ConfigurableApplicationContext first = (ConfigurableApplicationContext) start(Registered.class);
		Awaitility.await().until(() -> outcomes(first, "jobs.run(Runnable)").toList(), List.of(1.0, 0.0)::equals);
		ApplicationContext second = start(Registered.class);
		assertThat(outcomes(second, "jobs.run(Runnable)")).containsOnly(0.0);
		first.close();
		Awaitility.await()
			.during(Duration.ofMillis(500))
			.until(() -> outcomes(second, "jobs.run(Runnable)").toList(), List.of(1.0, 0.0)::equals);
	}

	@Test
	void taskWithOtherArgumentsShouldRunDuringACatchUpRun() {
		CompletableFuture<Void> begun = new CompletableFuture<>();
		CompletableFuture<Void> other = new CompletableFuture<>();
		ApplicationContext context = this.cluster.startCandidate(Application.class, (beans) -> {
			beans.registerBean(SchedulingConfigurer.class,
					() -> (registrar) -> registrar.addFixedRateTask(() -> beans.getBean(Jobs.class).run(() -> {
						begun.complete(null);
						other.join();
					}), Duration.ofDays(1)));
		}, Scheduler.POOL.property);
		try {
			assertThat(begun).succeedsWithin(Duration.ofSeconds(30));
			context.getBean("taskScheduler", TaskScheduler.class)
				.schedule(() -> context.getBean(Jobs.class).run(() -> other.complete(null)), Instant.now());
			assertThat(other).succeedsWithin(Duration.ofSeconds(30));
		}
		finally {
			other.complete(null);
		}
	}

	@Test
	void whenExecutionsOfAJobOverlapOnTheLeaderShouldLogTheOverlapOnce(CapturedOutput output) {
		ApplicationContext context = this.cluster.startCandidate(Application.class, Scheduler.VIRTUAL_THREADS::register,
				Scheduler.VIRTUAL_THREADS.property);
		AtomicInteger running = new AtomicInteger();
		CompletableFuture<Void> release = new CompletableFuture<>();
		Future<?> schedule = context.getBean(TaskScheduler.class)
			.scheduleAtFixedRate(() -> context.getBean(Jobs.class).run(() -> {
				running.incrementAndGet();
				release.join();
			}), Duration.ofMillis(20));
		Awaitility.await().until(() -> running.get() >= 3);
		schedule.cancel(false);
		release.complete(null);
		assertThat(output.getOut().lines().filter((line) -> line.contains("overlap"))).singleElement()
			.asString()
			.contains("INFO", "jobs.run(Runnable)");
	}

	@Test
	void meterShouldCountJobExecutionsByOutcomeAndIgnoreSkippedCalls() {
		ApplicationContext leader = start(Application.class);
		ApplicationContext follower = start(Application.class);
		for (ApplicationContext context : List.of(leader, follower)) {
			Jobs jobs = context.getBean(Jobs.class);
			for (Mono<Void> work : List.<Mono<Void>>of(Mono.empty(), Mono.error(new IOException()),
					Mono.error(new IllegalStateException()))) {
				Mono.fromRunnable(() -> jobs.run(work::block)).onErrorComplete().block();
				jobs.reactive(work).onErrorComplete().block();
			}
		}
		for (String job : List.of("jobs.run(Runnable)", "jobs.reactive(Mono)")) {
			assertThat(outcomes(leader, job)).containsExactly(1.0, 2.0);
			assertThat(outcomes(follower, job)).containsExactly(0.0, 0.0);
		}
	}

	private ApplicationContext start(Class<?> source) {
		return this.cluster.startCandidate(source, Scheduler.ONE_THREAD::register);
	}

	private static Stream<Double> outcomes(ApplicationContext context, String job) {
		return Stream.of("success", "failure")
			.map((outcome) -> context.getBean(MeterRegistry.class)
				.get("macula.gossip.leader.runs")
				.tags("method", job, "outcome", outcome)
				.functionCounter()
				.count());
	}

	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

		@Bean
		Jobs jobs() {
			return new Jobs();
		}

	}

	static class Registered extends Application {

		@Bean
		SchedulingConfigurer configurer(Jobs jobs) {
			return (registrar) -> registrar.addFixedRateTask(() -> jobs.run(() -> {
			}), Duration.ofDays(1));
		}

	}

	static class Frequent extends Application {

		@Bean
		SchedulingConfigurer configurer(Jobs jobs) {
			return (registrar) -> registrar.addFixedDelayTask(() -> jobs.run(() -> {
			}), Duration.ofMillis(20));
		}

	}

	static class Jobs {

		@LeaderOnly
		void run(Runnable work) {
			work.run();
		}

		@LeaderOnly
		Mono<Void> reactive(Mono<Void> work) {
			return work;
		}

	}

	abstract static class Template {

		void template() {
			inherited();
		}

		abstract void inherited();

	}

	@EnableAutoConfiguration
	static class SelfCalls extends Template implements Consumer<String> {

		private SelfCalls proxy;

		List<Runnable> bypass() {
			direct();
			withArgument(toString(), 1L);
			unguarded();
			return List.of(this::reference, () -> lambda(), new Runnable() {

				@Override
				public void run() {
					anonymous();
				}

			});
		}

		private void unguarded() {
			viaPrivate();
		}

		Runnable throughTheProxy() {
			this.proxy.safe();
			this.proxy.accept(toString());
			return this.proxy::safe;
		}

		void throughAProvider(ObjectProvider<SelfCalls> provider) {
			provider.getObject().accept("a");
			provider.ifAvailable(SelfCalls::safe);
			provider.ifAvailable((bean) -> bean.accept(toString()));
		}

		@Override
		@LeaderOnly
		public void accept(String text) {
			safe();
			guarded(1);
			text.lines().forEach((line) -> safe());
			new Runnable() {

				@Override
				public void run() {
					safe();
				}

			}.run();
		}

		private void guarded(int depth) {
			safe();
			if (depth > 0) {
				guarded(depth - 1);
			}
		}

		@LeaderOnly
		void safe() {
		}

		@LeaderOnly
		void direct() {
		}

		@LeaderOnly
		void reference() {
		}

		@LeaderOnly
		void lambda() {
		}

		@LeaderOnly
		void anonymous() {
		}

		@LeaderOnly
		void viaPrivate() {
		}

		@LeaderOnly
		void withArgument(String text, long number) {
		}

		@Override
		@LeaderOnly
		void inherited() {
		}

	}

}
