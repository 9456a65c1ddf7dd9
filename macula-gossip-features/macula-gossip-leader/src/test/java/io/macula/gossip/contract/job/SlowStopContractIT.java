package io.macula.gossip.contract.job;

import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.testing.Project;
import jakarta.annotation.PreDestroy;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.SpringVersion;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the log of a shutdown that waits for a job. The log names the job, and warns if
 * the job outlasts the wait.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class SlowStopContractIT {

	private static final String WAITING = "The stop is waiting";

	private static final String TIMEOUT = "spring.lifecycle.timeout-per-shutdown-phase=4s";

	private final Cluster cluster = Cluster.onLoopback();

	private final Work work = new Work();

	@AfterEach
	void close() {
		this.work.queue.add("end");
		this.cluster.close();
	}

	static Stream<Arguments> workers() {
		return Stream.of(OnItsOwnExecutor.class, OnAnExecutorBean.class, EndlessListener.class, OnTheScheduler.class)
			.flatMap((worker) -> Stream.of(Arguments.of(worker, false), Arguments.of(worker, true)));
	}

	@ParameterizedTest
	@MethodSource("workers")
	void warningShouldNameTheJobWhenShutdownGivesUpWaiting(Class<?> application, boolean standalone,
			CapturedOutput output) {
		start(application, standalone, TIMEOUT).close();
		assertThat(output).containsOnlyOnce(WAITING).containsPattern("INFO.*" + WAITING + ".*\\.run\\(");
		assertThat(Warnings.in(output)).singleElement()
			.asString()
			.contains(".run(", "isLeader()")
			.doesNotContain("Raise");
	}

	@ParameterizedTest
	@ValueSource(classes = { OnTheScheduler.class, OnAnExecutorThatWaits.class })
	void shutdownShouldNotWarnIfAJobFinishesWithinTheAwaitTerminationPeriod(Class<?> application,
			CapturedOutput output) {
		ConfigurableApplicationContext context = start(application, false, TIMEOUT,
				"spring.task.scheduling.shutdown.await-termination=true",
				"spring.task.scheduling.shutdown.await-termination-period=30s");
		CompletableFuture.delayedExecutor(9, TimeUnit.SECONDS).execute(() -> this.work.queue.add("end"));
		context.close();
		assertThat(output).containsOnlyOnce(WAITING);
		// Before Spring Framework 6.2.10, that executor interrupts its tasks at once
		boolean cutOff = application == OnAnExecutorThatWaits.class
				&& SpringVersion.getVersion().matches("6\\.2\\.\\d");
		assertThat(Warnings.in(output)).hasSize(cutOff ? 1 : 0);
	}

	@Test
	void starterShouldLogThatItIsWaitingForAJobWhenTheContextStops(CapturedOutput output) {
		CompletableFuture<Void> stopped = CompletableFuture.runAsync(start(OnItsOwnExecutor.class, false)::stop);
		Awaitility.await().until(() -> stopped.isDone() || output.getAll().contains(WAITING));
		this.work.queue.add("end");
		stopped.join();
		assertThat(output).containsOnlyOnce(WAITING);
		assertThat(Warnings.in(output)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void workerThatChecksLeadershipInItsLoopShouldNotDelayShutdown(boolean standalone, CapturedOutput output) {
		start(Polling.class, standalone).close();
		assertThat(output).doesNotContain(WAITING);
		assertThat(Warnings.in(output)).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "ONE_THREAD, false", "ONE_THREAD, true", "VIRTUAL_THREADS, false", "VIRTUAL_THREADS, true" })
	void workerLoopShownInTheManualShouldNeitherBlockOtherJobsNorDelayShutdown(Scheduler scheduler, boolean standalone,
			CapturedOutput output) throws IOException {
		assertThat(Files.readString(Project.ROOT.resolve("docs/shutdown.md")))
			.contains("for (int i = 0; i < 100 && this.leadership.isLeader(); i++) {", "this.outbox.oldest();");
		Consumer<GenericApplicationContext> beans = (context) -> {
			scheduler.register(context);
			context.registerBean(Work.class, () -> this.work);
		};
		try (ConfigurableApplicationContext context = standalone
				? Alone.STANDALONE.start(BatchWorker.class, beans::accept, scheduler.property)
				: this.cluster.startCandidate(BatchWorker.class, beans, scheduler.property)) {
			Awaitility.await().untilTrue(this.work.begun);
			int before = this.work.otherRuns.get();
			Awaitility.await("a second scheduled job keeps running while the worker loop is active")
				.until(() -> this.work.otherRuns.get() > before + 2);
		}
		assertThat(output).doesNotContain(WAITING);
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void shutdownShouldWarnOnceIfAJobEndsJustAfterTheTimeout(CapturedOutput output) {
		start(ReturnsWhenTheWaitEnds.class, false, TIMEOUT).close();
		assertThat(Warnings.in(output)).singleElement().asString().contains("was still running when the wait ended");
	}

	private ConfigurableApplicationContext start(Class<?> application, boolean standalone, String... properties) {
		Consumer<GenericApplicationContext> beans = (context) -> context.registerBean(Work.class, () -> this.work);
		ConfigurableApplicationContext context = standalone
				? Alone.STANDALONE.start(application, beans::accept, properties)
				: this.cluster.startCandidate(application, beans, properties);
		Awaitility.await().untilTrue(this.work.begun);
		return context;
	}

	static class Work {

		final AtomicBoolean begun = new AtomicBoolean();

		final AtomicInteger otherRuns = new AtomicInteger();

		final BlockingQueue<String> queue = new LinkedBlockingQueue<>();

		void take() {
			this.begun.set(true);
			try {
				this.queue.take();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}

	}

	static class Worker {

		@LeaderOnly
		void run(Work work) {
			work.take();
		}

	}

	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

		@Autowired
		Work work;

	}

	@Import(Worker.class)
	static class OnItsOwnExecutor extends Application {

		final ExecutorService executor = Executors.newFixedThreadPool(1);

		@Autowired
		private Worker worker;

		@EventListener(LeadershipGrantedEvent.class)
		void start() {
			this.executor.execute(() -> this.worker.run(this.work));
		}

		@PreDestroy
		void end() {
			this.executor.shutdownNow();
		}

	}

	static class OnAnExecutorBean extends OnItsOwnExecutor {

		@Bean(destroyMethod = "shutdownNow")
		ExecutorService workers() {
			return this.executor;
		}

	}

	@EnableAsync
	static class OnAnExecutorThatWaits extends Application {

		/**
		 * Create an executor that waits for its tasks at shutdown. It imitates Spring
		 * Boot's virtual-thread executor with {@code await-termination} enabled.
		 */
		@Bean
		static SimpleAsyncTaskExecutor taskExecutor() {
			SimpleAsyncTaskExecutor executor = new SimpleAsyncTaskExecutor();
			executor.setTaskTerminationTimeout(30_000);
			return executor;
		}

		@Async
		@LeaderOnly
		@EventListener(LeadershipGrantedEvent.class)
		void run() {
			this.work.take();
		}

	}

	static class EndlessListener extends Application {

		@LeaderOnly
		@EventListener(LeadershipGrantedEvent.class)
		Mono<Void> run() {
			this.work.begun.set(true);
			return Mono.never();
		}

	}

	static class OnTheScheduler extends Application {

		@LeaderOnly
		@Scheduled(fixedDelay = 1000)
		void run() {
			this.work.take();
		}

	}

	static class ReturnsWhenTheWaitEnds extends OnItsOwnExecutor {

		@Override
		@PreDestroy
		void end() {
			this.work.queue.add("end");
			this.executor.shutdown();
		}

	}

	/**
	 * The worker loop from {@code shutdown.md}, simulating an outbox that is never empty.
	 */
	static class BatchWorker extends Application {

		@Autowired
		private Leadership leadership;

		@LeaderOnly
		@Scheduled(fixedDelay = 100)
		void run() {
			for (int i = 0; i < 100 && this.leadership.isLeader(); i++) {
				this.work.begun.set(true);
			}
		}

		@Scheduled(fixedDelay = 100)
		void other() {
			this.work.otherRuns.incrementAndGet();
		}

	}

	static class Polling extends Application {

		@Autowired
		private Leadership leadership;

		@LeaderOnly
		@Scheduled(fixedDelay = 1000)
		void run() throws InterruptedException {
			while (this.leadership.isLeader()) {
				this.work.begun.set(true);
				this.work.queue.poll(500, TimeUnit.MILLISECONDS);
			}
		}

	}

}
