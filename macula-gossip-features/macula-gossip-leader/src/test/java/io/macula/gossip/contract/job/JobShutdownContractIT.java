package io.macula.gossip.contract.job;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.LeadershipRevokedEvent;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the shutdown of a leader that is running a long job. The total wait for the job
 * must not exceed Spring's shutdown timeout. The next leader must not start the job
 * during that wait.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class JobShutdownContractIT {

	private static final String TIMEOUT = "spring.lifecycle.timeout-per-shutdown-phase=2s";

	/**
	 * Maximum time that closing a context may take. If the starter ignored Spring's
	 * shutdown timeout, it would wait 20 seconds for the job.
	 */
	private static final Duration LIMIT = Duration.ofSeconds(12);

	private final Cluster cluster = Cluster.onLoopback();

	private final Work stopping = new Work();

	private final Work successor = new Work();

	@AfterEach
	void close() {
		this.stopping.end.countDown();
		this.successor.end.countDown();
		this.cluster.close();
	}

	static Stream<Arguments> applications() {
		String await = "spring.task.scheduling.shutdown.await-termination=true";
		return Stream.of(Arguments.of(CronJob.class, Scheduler.ONE_THREAD, "plain=true"),
				Arguments.of(CronJob.class, Scheduler.VIRTUAL_THREADS, "plain=true"),
				Arguments.of(CronJob.class, Scheduler.POOL, await),
				Arguments.of(AsyncJob.class, Scheduler.ONE_THREAD, "plain=true"),
				Arguments.of(StartUpTask.class, Scheduler.ONE_THREAD, "plain=true"),
				Arguments.of(SlowListener.class, Scheduler.ONE_THREAD, "plain=true"));
	}

	@ParameterizedTest
	@MethodSource("applications")
	void jobThatOutlastsTheShutdownTimeoutShouldBeInterruptedBeforeTheHandover(Class<?> application,
			Scheduler scheduler, String property) {
		ConfigurableApplicationContext leader = startBoth(application, scheduler, TIMEOUT, property,
				"spring.task.scheduling.shutdown.await-termination-period=" + (property.contains("await") ? "2s" : ""));
		assertThat(timeToClose(leader)).isLessThan(LIMIT);
		assertThat(this.stopping.interrupted).isTrue();
		Awaitility.await().atMost(Duration.ofSeconds(15)).until(() -> this.successor.running.get() > 0);
		assertThat(this.successor.overlapped).isFalse();
	}

	/**
	 * A start-up task is a leader-only method that plain Spring would run once at
	 * start-up, such as a listener for {@link ApplicationReadyEvent}.
	 */
	@ParameterizedTest
	@ValueSource(classes = { StartUpTask.class, StartUpTaskThatCallsAJob.class })
	void shutdownShouldInterruptAStartUpTaskWithoutWaitingForTheTimeout(Class<?> application) {
		ConfigurableApplicationContext leader = this.cluster.startCandidate(application, this.stopping::register);
		Awaitility.await().until(() -> this.stopping.running.get() > 0);
		assertThat(timeToClose(leader)).isLessThan(LIMIT);
		assertThat(this.stopping.interrupted).isTrue();
	}

	@ParameterizedTest
	@ValueSource(strings = { "mono", "async" })
	void shutdownShouldNotWaitForAsynchronousWorkOfAStartUpTask(String way) {
		ConfigurableApplicationContext leader = this.cluster.startCandidate(DelegatingStartUpTask.class, (beans) -> {
			this.stopping.register(beans);
			beans.registerBean("taskExecutor", SimpleAsyncTaskExecutor.class);
		}, "way=" + way);
		Awaitility.await().until(() -> this.stopping.running.get() > 0);
		assertThat(timeToClose(leader)).isLessThan(LIMIT);
	}

	@Test
	void nextLeaderShouldNotStartAJobThatIsStillRunningOnTheOldLeader() {
		this.stopping.interruptible = false;
		ConfigurableApplicationContext leader = startBoth(CronJob.class, Scheduler.ONE_THREAD, TIMEOUT);
		assertThat(timeToClose(leader)).isLessThan(LIMIT);
		Awaitility.await().during(Duration.ofSeconds(3)).until(() -> this.successor.running.get() == 0);
	}

	@ParameterizedTest
	@EnumSource(names = { "ONE_THREAD", "VIRTUAL_THREADS" })
	void shutdownShouldNotInterruptAJobThatEndsWithinTheTimeout(Scheduler scheduler, CapturedOutput output) {
		ConfigurableApplicationContext leader = startBoth(DelayedJob.class, scheduler);
		CompletableFuture<Void> closed = CompletableFuture.runAsync(leader::close);
		Awaitility.await().during(Duration.ofSeconds(4)).until(() -> this.stopping.running.get() == 1);
		this.stopping.end.countDown();
		closed.join();
		Awaitility.await().atMost(Duration.ofSeconds(15)).until(() -> this.successor.running.get() > 0);
		assertThat(this.successor.overlapped).isFalse();
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void startUpTaskOnAnExecutorShouldStopBeforeBeansAreDestroyed() {
		ConfigurableApplicationContext leader = this.cluster.startCandidate(TaskWithAnExecutor.class,
				this.stopping::register);
		Awaitility.await().until(() -> this.stopping.running.get() > 0);
		leader.close();
		assertThat(this.stopping.runningAtDestruction).isZero();
	}

	@Test
	void shutdownShouldWaitForALeadershipRevokedListenerThatEndsWithinTheTimeout() {
		ConfigurableApplicationContext leader = this.cluster.startCandidate(OnlyAListener.class,
				this.stopping::register);
		CompletableFuture<Void> closed = CompletableFuture.runAsync(leader::close);
		Awaitility.await()
			.during(Duration.ofSeconds(4))
			.until(() -> this.stopping.running.get() == 1 && !closed.isDone());
		this.stopping.end.countDown();
		assertThat(closed).succeedsWithin(LIMIT);
	}

	@Test
	void instancesThatAreShuttingDownShouldStillCountTowardsTheElectionQuorum() {
		String minimum = "macula.gossip.leader.minimum-nodes=2";
		ConfigurableApplicationContext first = this.cluster.start(SlowToStop.class, this.stopping::register, minimum,
				"spring.profiles.active=candidate");
		ConfigurableApplicationContext second = this.cluster.startCandidate(SlowToStop.class, this.stopping::register,
				minimum);
		this.cluster.startCandidate(CronJob.class, this.successor::register, minimum);
		Stream.of(second, first).forEach((context) -> new Thread(context::close).start());
		Awaitility.await().until(() -> this.stopping.running.get() == 2 && this.successor.running.get() > 0);
	}

	@Test
	void blockedListenerAndBlockedJobShouldShareOneShutdownTimeout() {
		ConfigurableApplicationContext context = Alone.STANDALONE.start(SlowListener.class, this.stopping::register,
				TIMEOUT);
		Awaitility.await().until(() -> this.stopping.running.get() > 0);
		assertThat(timeToClose(context)).isLessThan(LIMIT);
	}

	private ConfigurableApplicationContext startBoth(Class<?> application, Scheduler scheduler, String... properties) {
		String[] all = StringUtils.addStringToArray(properties, scheduler.property);
		this.successor.other = this.stopping;
		ConfigurableApplicationContext leader = this.cluster.startCandidate(application, (beans) -> {
			scheduler.register(beans);
			this.stopping.register(beans);
		}, all);
		Awaitility.await().until(() -> this.stopping.running.get() > 0);
		this.cluster.startCandidate(application, (beans) -> {
			scheduler.register(beans);
			this.successor.register(beans);
		}, all);
		return leader;
	}

	private static Duration timeToClose(ConfigurableApplicationContext context) {
		long start = System.nanoTime();
		context.close();
		return Duration.ofNanos(System.nanoTime() - start);
	}

	/**
	 * A job that blocks until the test releases it. It records whether it was
	 * interrupted, and whether it overlapped with the other instance's job.
	 */
	static class Work {

		final AtomicInteger running = new AtomicInteger();

		final AtomicBoolean overlapped = new AtomicBoolean();

		final CountDownLatch end = new CountDownLatch(1);

		volatile boolean interruptible = true;

		volatile boolean interrupted;

		volatile int runningAtDestruction = -1;

		volatile Work other;

		void register(GenericApplicationContext beans) {
			beans.registerBean(Work.class, () -> this);
		}

		void perform() {
			this.running.incrementAndGet();
			if (this.other != null && this.other.running.get() > 0) {
				this.overlapped.set(true);
			}
			block();
			this.running.decrementAndGet();
		}

		void block() {
			try {
				this.end.await();
			}
			catch (InterruptedException ex) {
				this.interrupted = true;
				if (!this.interruptible) {
					block();
				}
			}
		}

	}

	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

		@Autowired
		Work work;

	}

	static class CronJob extends Application {

		@LeaderOnly
		@Scheduled(cron = "* * * * * *")
		void run() {
			this.work.perform();
		}

	}

	@EnableAsync(proxyTargetClass = true)
	static class AsyncJob extends Application {

		@Async
		@LeaderOnly
		@Scheduled(cron = "* * * * * *")
		void run() {
			this.work.perform();
		}

	}

	static class StartUpTask extends Application {

		@LeaderOnly
		@EventListener(ApplicationReadyEvent.class)
		void run() {
			this.work.perform();
		}

	}

	@Import(InnerJob.class)
	static class StartUpTaskThatCallsAJob extends Application {

		@Autowired
		private InnerJob job;

		@LeaderOnly
		@EventListener(ApplicationReadyEvent.class)
		void run() {
			this.job.run(this.work);
		}

	}

	@Import(InnerJob.class)
	@EnableAsync(proxyTargetClass = true)
	static class DelegatingStartUpTask extends Application {

		@Autowired
		private InnerJob job;

		@LeaderOnly
		@EventListener
		Mono<Void> run(ApplicationReadyEvent event) {
			if ("mono".equals(event.getApplicationContext().getEnvironment().getProperty("way"))) {
				return this.job.mono(this.work);
			}
			this.job.async(this.work);
			return Mono.empty();
		}

	}

	static class InnerJob {

		@LeaderOnly
		Mono<Void> mono(Work work) {
			return Mono.<Void>fromRunnable(work::perform).subscribeOn(Schedulers.boundedElastic());
		}

		@Async
		@LeaderOnly
		void async(Work work) {
			work.perform();
		}

		@LeaderOnly
		void run(Work work) {
			work.perform();
		}

	}

	static class TaskWithAnExecutor extends StartUpTask implements DisposableBean {

		@Autowired
		private ThreadPoolTaskExecutor executor;

		@Override
		public void destroy() {
			this.work.runningAtDestruction = this.work.running.get();
		}

	}

	static class DelayedJob extends Application {

		@LeaderOnly
		@Scheduled(fixedDelay = 100)
		void run() {
			this.work.perform();
		}

	}

	static class SlowListener extends CronJob {

		@EventListener(LeadershipRevokedEvent.class)
		void revoked() {
			this.work.block();
		}

	}

	static class SlowToStop extends Application implements SmartLifecycle {

		@Override
		public void start() {
		}

		@Override
		public void stop() {
			this.work.perform();
		}

		@Override
		public boolean isRunning() {
			return true;
		}

		@Override
		public int getPhase() {
			return ExecutorConfigurationSupport.DEFAULT_PHASE;
		}

	}

	static class OnlyAListener extends Application {

		@EventListener(LeadershipRevokedEvent.class)
		void revoked() {
			this.work.perform();
		}

	}

}
