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

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An instance with a running job stops about as soon as one of plain Spring, and its
 * successor does not start that job meanwhile.
 */
@Tag("slow")
@Tag("gate")
@ExtendWith(OutputCaptureExtension.class)
class JobShutdownContractTests {

	private static final String TIMEOUT = "spring.lifecycle.timeout-per-shutdown-phase=2s";

	/**
	 * The promised 2 s with room for a busy machine, and far below the handover's 20 s.
	 */
	private static final Duration ALLOWANCE = Duration.ofSeconds(7);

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
	void stopShouldTakeAboutAsLongAsInPlainSpring(Class<?> application, Scheduler scheduler, String property) {
		String[] properties = { TIMEOUT, property, "spring.task.scheduling.shutdown.await-termination-period="
				+ (property.contains("await") ? "2s" : "") };
		Duration plain = stopAlone(Alone.PLAIN_SPRING, application, scheduler, properties);
		ConfigurableApplicationContext leader = startBoth(application, scheduler, properties);
		assertThat(timeToClose(leader)).isLessThan(plain.plus(ALLOWANCE));
		Awaitility.await().atMost(Duration.ofSeconds(15)).until(() -> this.successor.running.get() > 0);
		assertThat(this.successor.overlapped).isFalse();
	}

	@Test
	void whenAJobIgnoresTheInterruptShouldStopAndKeepTheSuccessorFromStartingIt() {
		this.stopping.interruptible = false;
		ConfigurableApplicationContext leader = startBoth(CronJob.class, Scheduler.ONE_THREAD, TIMEOUT);
		assertThat(timeToClose(leader)).isLessThan(ALLOWANCE.plusSeconds(2));
		Awaitility.await().during(Duration.ofSeconds(3)).until(() -> this.successor.running.get() == 0);
	}

	@ParameterizedTest
	@EnumSource(names = { "ONE_THREAD", "VIRTUAL_THREADS" })
	void whenAJobEndsWithinSpringsTimeoutShouldNotInterruptOrWarn(Scheduler scheduler, CapturedOutput output) {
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
	void whenAStartUpTaskUsesAnIdleExecutorShouldInterruptItBeforeItsBeanIsDestroyed() {
		ConfigurableApplicationContext leader = this.cluster.startCandidate(TaskWithAnExecutor.class,
				this.stopping::register);
		Awaitility.await().until(() -> this.stopping.running.get() > 0);
		leader.close();
		assertThat(this.stopping.runningAtDestruction).isZero();
	}

	@Test
	void whenARevokedListenerEndsWithinSpringsTimeoutShouldWaitForIt() {
		ConfigurableApplicationContext leader = this.cluster.startCandidate(OnlyAListener.class,
				this.stopping::register);
		CompletableFuture<Void> closed = CompletableFuture.runAsync(leader::close);
		Awaitility.await()
			.during(Duration.ofSeconds(4))
			.until(() -> this.stopping.running.get() == 1 && !closed.isDone());
		this.stopping.end.countDown();
		assertThat(closed).succeedsWithin(ALLOWANCE);
	}

	@Test
	void standaloneInstanceShouldNotWaitForAListenerAndThenForAJob() {
		assertThat(stopAlone(Alone.STANDALONE, SlowListener.class, Scheduler.ONE_THREAD, TIMEOUT))
			.isLessThan(ALLOWANCE.plusSeconds(2));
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

	/**
	 * In plain Spring, a start-up task blocks the thread that starts the application.
	 */
	private static Duration stopAlone(Alone mode, Class<?> application, Scheduler scheduler, String... properties) {
		Work work = new Work();
		CompletableFuture<ConfigurableApplicationContext> context = new CompletableFuture<>();
		new Thread(() -> mode.start(application, (beans) -> {
			scheduler.register(beans);
			work.register(beans);
			context.complete(beans);
		}, StringUtils.addStringToArray(properties, scheduler.property))).start();
		try {
			Awaitility.await().dontCatchUncaughtExceptions().until(() -> work.running.get() > 0);
			return timeToClose(context.join());
		}
		finally {
			work.end.countDown();
		}
	}

	private static Duration timeToClose(ConfigurableApplicationContext context) {
		long start = System.nanoTime();
		context.close();
		return Duration.ofNanos(System.nanoTime() - start);
	}

	/**
	 * The long job of one instance.
	 */
	static class Work {

		final AtomicInteger running = new AtomicInteger();

		final AtomicBoolean overlapped = new AtomicBoolean();

		final CountDownLatch end = new CountDownLatch(1);

		volatile boolean interruptible = true;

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

	static class OnlyAListener extends Application {

		@EventListener(LeadershipRevokedEvent.class)
		void revoked() {
			this.work.perform();
		}

	}

}
