package io.macula.gossip.contract.job;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.testing.Project;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.task.ThreadPoolTaskSchedulerBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the settings that {@code shutdown.md} recommends for long jobs. With these
 * settings, a job finishes before its instance stops, even if the job outlasts the
 * starter's own shutdown timeout. The lifecycle bean that the job uses keeps running
 * until then. The application's task decorator and scheduling properties still apply.
 */
@Tag("slow")
class LongJobRecipeContractIT {

	private static final String PHASE_TIMEOUT = "spring.lifecycle.timeout-per-shutdown-phase";

	/**
	 * How long a job keeps running after shutdown begins. This exceeds the 21 s that the
	 * starter itself waits for a job.
	 */
	private static final Duration REMAINING_WORK = Duration.ofSeconds(25);

	private static final ThreadLocal<String> tenant = new ThreadLocal<>();

	private final List<Row> rows = new ArrayList<>();

	@AfterEach
	void close() {
		this.rows.forEach((row) -> row.cluster().close());
	}

	/**
	 * The applications of all scenarios shut down in parallel, so that their waiting
	 * times overlap.
	 */
	@TestFactory
	Stream<DynamicTest> withTheDocumentedSettingsALongJobShouldFinishBeforeShutdown() throws IOException {
		String page = Files.readString(Project.ROOT.resolve("docs/shutdown.md"));
		for (Class<?> job : List.of(CronJob.class, FixedRateJob.class, FixedDelayJob.class, PlainCronJob.class,
				PlainFixedRateJob.class, PlainFixedDelayJob.class)) {
			start(job, Scheduler.ONE_THREAD, page);
			start(job, Scheduler.VIRTUAL_THREADS, page);
		}
		this.rows.forEach(Row::stop);
		return this.rows.stream().map((row) -> DynamicTest.dynamicTest(row.name(), row::check));
	}

	private static List<String> readRecipe(String page) {
		return page.substring(page.lastIndexOf("```properties"))
			.lines()
			.skip(1)
			.takeWhile((line) -> !line.equals("```"))
			.toList();
	}

	private void start(Class<?> job, Scheduler scheduler, String page) {
		List<String> recipe = readRecipe(page);
		List<String> properties = new ArrayList<>(recipe);
		properties.add(scheduler.property);
		properties.add("spring.task.scheduling.thread-name-prefix=jobs-");
		if (recipe.stream().noneMatch((line) -> line.startsWith(PHASE_TIMEOUT))) {
			// Spring waits 30 s per shutdown phase by default, and a real long job takes
			// longer. Shorten that timeout so that the test job exceeds it too.
			properties.add(PHASE_TIMEOUT + "=2s");
		}
		Cluster cluster = Cluster.onLoopback();
		Work work = new Work();
		ConfigurableApplicationContext context = cluster.startCandidate(job, (beans) -> {
			if (scheduler == Scheduler.VIRTUAL_THREADS) {
				assertThat(page).contains("\nTaskScheduler taskScheduler(ThreadPoolTaskSchedulerBuilder builder) {",
						"return builder.poolSize(4).build();");
				beans.registerBean(SchedulerBean.class);
			}
			else {
				scheduler.register(beans);
			}
			beans.registerBean(ConnectionFactory.class, () -> work.connections);
			beans.registerBean(Work.class, () -> work);
		}, properties.toArray(String[]::new));
		this.rows.add(new Row(job.getSimpleName() + " on " + scheduler, cluster, context, work));
		if (!context.getBeansOfType(SchedulerBean.class).isEmpty()) {
			assertThat(context.getBeanDefinitionNames()).contains("applicationTaskExecutor");
		}
		Awaitility.await().untilTrue(work.begun);
	}

	private record Row(String name, Cluster cluster, ConfigurableApplicationContext context, Work work) {

		void stop() {
			CompletableFuture.delayedExecutor(REMAINING_WORK.toSeconds(), TimeUnit.SECONDS)
				.execute(this.work.end::countDown);
			new Thread(() -> {
				this.context.close();
				this.work.outcome.complete("still running when the context had closed");
			}).start();
		}

		void check() {
			assertThat(this.work.outcome).as("how the job ended during shutdown in scenario '%s'", this.name)
				.succeedsWithin(Duration.ofMinutes(1))
				.isEqualTo("finished");
			assertThat(this.work.origin).as("the job's tenant and thread").startsWith("acme on jobs-");
		}

	}

	/**
	 * The body of a job. Its first run blocks until the test releases it.
	 */
	static class Work {

		final ConnectionFactory connections = new ConnectionFactory();

		final AtomicBoolean begun = new AtomicBoolean();

		final CountDownLatch end = new CountDownLatch(1);

		final CompletableFuture<String> outcome = new CompletableFuture<>();

		volatile String origin;

		void perform() {
			try {
				if (this.begun.compareAndSet(false, true)) {
					this.origin = tenant.get() + " on " + Thread.currentThread().getName();
					this.end.await();
					this.outcome.complete(this.connections.isRunning() ? "finished" : "lost its connection");
				}
			}
			catch (InterruptedException ex) {
				this.outcome.complete("interrupted");
			}
		}

	}

	/**
	 * A lifecycle bean that stops in phase 0, as Lettuce's connection factory does.
	 */
	static class ConnectionFactory implements SmartLifecycle {

		private volatile boolean running;

		@Override
		public void start() {
			this.running = true;
		}

		@Override
		public void stop() {
			this.running = false;
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

		@Override
		public int getPhase() {
			return 0;
		}

	}

	/**
	 * The bean that {@code shutdown.md} shows for virtual threads.
	 */
	static class SchedulerBean {

		@Bean
		TaskScheduler taskScheduler(ThreadPoolTaskSchedulerBuilder builder) {
			return builder.poolSize(4).build();
		}

	}

	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

		@Autowired
		Work work;

		@Bean
		static TaskDecorator withTenant() {
			return (task) -> () -> {
				tenant.set("acme");
				task.run();
			};
		}

	}

	static class CronJob extends Application {

		@LeaderOnly
		@Scheduled(cron = "* * * * * *")
		void run() {
			this.work.perform();
		}

	}

	static class FixedRateJob extends Application {

		@LeaderOnly
		@Scheduled(fixedRate = 1000)
		void run() {
			this.work.perform();
		}

	}

	static class FixedDelayJob extends Application {

		@LeaderOnly
		@Scheduled(fixedDelay = 1000)
		void run() {
			this.work.perform();
		}

	}

	static class PlainCronJob extends Application {

		@Scheduled(cron = "* * * * * *")
		void run() {
			this.work.perform();
		}

	}

	static class PlainFixedRateJob extends Application {

		@Scheduled(fixedRate = 1000)
		void run() {
			this.work.perform();
		}

	}

	static class PlainFixedDelayJob extends Application {

		@Scheduled(fixedDelay = 1000)
		void run() {
			this.work.perform();
		}

	}

}
