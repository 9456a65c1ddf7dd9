package io.macula.gossip.contract.shortage;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.leader.LeadershipRevokedEvent;
import io.macula.gossip.service.ServiceHooks;
import io.macula.gossip.testing.Candidates;
import io.macula.gossip.testing.ThreadShortage;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.annotation.Order;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests leadership events, jobs and stops during a shortage of threads.
 */
@Tag("slow")
class LeaderShortageContractIT extends AbstractShortageContract {

	@Test
	void whenTheLeaderYieldsShouldStopConsuming(CapturedOutput output) {
		ApplicationContext first = limited(() -> start(Consuming.class));
		ApplicationContext second = start(Consuming.class);
		assertCalls(calls(first), "granted");
		Candidates.awaitQueued(second.getBean(Leadership.class));
		this.shortage.begin();
		first.getBean(Leadership.class).yield();
		assertCalls(calls(first), "granted", "revoked");
		assertCalls(calls(second), "granted");
		assertNothingWaited(output);
	}

	@Test
	void followerShouldTakeOverFromACrashedLeader() {
		ApplicationContext first = start(Consuming.class);
		ApplicationContext second = limited(() -> start(Consuming.class));
		Candidates.awaitQueued(second.getBean(Leadership.class));
		this.shortage.begin();
		ServiceHooks.crash(Cluster.service(first));
		assertCalls(calls(second), "granted");
	}

	@Test
	void whenAStandaloneInstanceYieldsShouldLeadAgain(CapturedOutput output) {
		ApplicationContext alone = limited(() -> start(Consuming.class, "macula.gossip.standalone=true"));
		this.shortage.begin();
		alone.getBean(Leadership.class).yield();
		assertCalls(calls(alone), "granted", "revoked", "granted");
		assertNothingWaited(output);
	}

	@Test
	void whenTheNodeIsStoppedShouldStopConsuming() {
		ApplicationContext leader = limited(() -> start(Consuming.class));
		assertCalls(calls(leader), "granted");
		this.shortage.begin();
		Cluster.service(leader).stop();
		assertCalls(calls(leader), "granted", "revoked");
	}

	@Test
	void successorShouldRunItsStartUpTasks(CapturedOutput output) {
		ApplicationContext successor = takeOver(StartUpTasks.class, (beans) -> {
		}, "none");
		assertCalls(calls(successor), "first", "second");
		assertNothingWaited(output);
	}

	@Test
	void successorShouldLearnThatItsPredecessorIsDown(CapturedOutput output) {
		ApplicationContext successor = takeOver(Releasing.class, (beans) -> {
		}, "leader-listeners");
		endAfterFailureOf("leader-listeners");
		assertCalls(calls(successor), "down");
		assertLoggedOnce(output);
	}

	@ParameterizedTest
	@EnumSource
	void successorShouldCatchUpOnAScheduledTask(Scheduler scheduler) {
		ApplicationContext successor = takeOver(OneTimeTask.class, (beans) -> scheduler.register(beans, this.shortage),
				(scheduler == Scheduler.GROWING_POOL) ? "none" : "application");
		endAfterFailureOf("application");
		assertCalls(calls(successor), "run");
	}

	@Test
	void whenTheShortageBeginsInACatchUpRunShouldMakeLaterRuns() {
		ConfigurableApplicationContext first = start(Recording.class);
		ApplicationContext second = this.cluster.startCandidate(RecurringJob.class, (beans) -> {
			beans.registerBean(ThreadShortage.class, () -> this.shortage);
			Scheduler.THREAD_PER_TASK.register(beans, this.shortage);
		});
		first.close();
		Awaitility.await().until(() -> calls(second).size() > 1);
	}

	@Test
	void schedulerWhoseFuturesSupportOnlyCancellingShouldCauseNoWarning(CapturedOutput output) {
		ScheduledFuture<?> future = mock(ScheduledFuture.class);
		given(future.isDone()).willThrow(UnsupportedOperationException.class);
		ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler() {

			@Override
			public ScheduledFuture<?> schedule(Runnable task, Instant time) {
				super.schedule(task, time);
				return future;
			}

		};
		ApplicationContext leader = this.cluster.startCandidate(OneTimeTask.class,
				(beans) -> beans.registerBean("taskScheduler", ThreadPoolTaskScheduler.class, () -> scheduler));
		assertCalls(calls(leader), "run");
		assertThat(Warnings.in(output)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void stopShouldStopConsuming(boolean standalone) {
		ConfigurableApplicationContext leader = limited(
				() -> start(Consuming.class, "macula.gossip.standalone=" + standalone));
		List<String> calls = calls(leader);
		assertCalls(calls, "granted");
		this.shortage.begin();
		CompletableFuture<Void> closed = CompletableFuture.runAsync(leader::close);
		assertThat(closed).succeedsWithin(RECOVERY);
		assertThat(calls).containsExactly("granted", "revoked");
	}

	@Test
	void whenAListenerBlocksInAStopShouldKeepSpringsTimeoutAndReportIt(CapturedOutput output) {
		ConfigurableApplicationContext leader = limited(() -> this.cluster.startCandidate(SlowListener.class,
				(beans) -> beans.registerBean(ThreadShortage.class, () -> this.shortage),
				"spring.lifecycle.timeout-per-shutdown-phase=1s"));
		assertThat(CompletableFuture.runAsync(leader::close)).succeedsWithin(RECOVERY);
		assertThat(output).containsOnlyOnce("Stopping although a listener of LeadershipRevokedEvent");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void stopShouldWaitJustUntilTheListenerReturns(boolean standalone, CapturedOutput output) {
		ConfigurableApplicationContext leader = limited(() -> this.cluster.startCandidate(SlowListener.class,
				(beans) -> beans.registerBean(ThreadShortage.class, () -> this.shortage),
				"macula.gossip.standalone=" + standalone));
		SlowListener listener = leader.getBean(SlowListener.class);
		CompletableFuture<Void> closed = CompletableFuture.runAsync(leader::close);
		Awaitility.await().until(() -> listener.released.getNumberOfDependents() > 0);
		Awaitility.await().atMost(RECOVERY).during(Duration.ofMillis(500)).until(Cluster.service(leader)::isRunning);
		listener.released.complete(null);
		assertThat(closed).succeedsWithin(RECOVERY);
		assertThat(output).doesNotContain("Failed to stop bean", "Stopping although");
	}

	/**
	 * Let a follower come to lead during a shortage, after its predecessor has left.
	 * @param idle a part of the name of the threads that must have ended before
	 */
	private ApplicationContext takeOver(Class<?> source, Consumer<GenericApplicationContext> beans, String idle) {
		ConfigurableApplicationContext first = start(source);
		ApplicationContext second = limited(() -> this.cluster.startCandidate(source, beans));
		Cluster.service(second).setReady(false);
		first.close();
		Awaitility.await().until(second.getBean(Recording.class)::hasSeenDeparture);
		this.shortage.beginWithout(idle);
		Cluster.service(second).setReady(true);
		return second;
	}

	private ConfigurableApplicationContext start(Class<?> source, String... properties) {
		return this.cluster.startCandidate(source, (beans) -> {
		}, properties);
	}

	private static List<String> calls(ApplicationContext context) {
		return context.getBean(Recording.class).calls();
	}

	/**
	 * The ways in which a scheduler can fail to start a thread.
	 */
	enum Scheduler {

		/** Throws, although an existing thread runs the task. */
		GROWING_POOL,

		/** Throws, and leaves the task in its queue. */
		SHRINKING_POOL,

		/** Accepts the task, and fails on its own thread. */
		THREAD_PER_TASK;

		void register(GenericApplicationContext beans, ThreadFactory threads) {
			if (this == THREAD_PER_TASK) {
				SimpleAsyncTaskScheduler scheduler = new SimpleAsyncTaskScheduler() {

					@Override
					protected void doExecute(Runnable task) {
						threads.newThread(task).start();
					}

				};
				beans.registerBean("taskScheduler", SimpleAsyncTaskScheduler.class, () -> scheduler);
				return;
			}
			ScheduledThreadPoolExecutor pool = new ScheduledThreadPoolExecutor(4, threads);
			pool.setKeepAliveTime(100, TimeUnit.MILLISECONDS);
			pool.allowCoreThreadTimeOut(this == SHRINKING_POOL);
			beans.registerBean("taskScheduler", ScheduledExecutorService.class, () -> pool,
					(definition) -> definition.setDestroyMethodName("shutdownNow"));
		}

	}

	@EnableAutoConfiguration
	static class Recording {

		private final List<String> calls = new CopyOnWriteArrayList<>();

		private volatile boolean departure;

		List<String> calls() {
			return this.calls;
		}

		boolean hasSeenDeparture() {
			return this.departure;
		}

		@EventListener(NodeDownEvent.class)
		void departed() {
			this.departure = true;
		}

	}

	static class Consuming extends Recording {

		@EventListener(LeadershipGrantedEvent.class)
		void granted() {
			calls().add("granted");
		}

		@EventListener(LeadershipRevokedEvent.class)
		void revoked() {
			calls().add("revoked");
		}

	}

	static class SlowListener extends Recording {

		private final CompletableFuture<Void> released = new CompletableFuture<>();

		@Autowired
		private ThreadShortage shortage;

		@EventListener(LeadershipRevokedEvent.class)
		void revoked() throws Exception {
			this.shortage.begin();
			this.released.get();
		}

	}

	static class StartUpTasks extends Recording implements CommandLineRunner {

		@Override
		@LeaderOnly
		public void run(String... arguments) {
			calls().add("first");
		}

		@LeaderOnly
		@EventListener(ApplicationReadyEvent.class)
		void ready() {
			calls().add("second");
		}

	}

	static class Releasing extends Recording {

		/**
		 * The first call creates the pools, which only start-up subjects to the shortage.
		 */
		@LeaderOnly
		@EventListener(ApplicationReadyEvent.class)
		void ready() {
		}

		@Order(1)
		@LeaderOnly
		@EventListener
		void down(NodeDownEvent event) {
			calls().add("down");
		}

	}

	@EnableScheduling
	static class OneTimeTask extends Recording {

		@LeaderOnly
		@Scheduled(initialDelay = 0)
		void run() {
			calls().add("run");
		}

	}

	@EnableScheduling
	static class RecurringJob extends Recording {

		@Autowired
		private ThreadShortage shortage;

		@LeaderOnly
		@Scheduled(fixedDelay = 4000)
		void run() {
			if (calls().isEmpty()) {
				this.shortage.begin();
			}
			calls().add("run");
		}

	}

}
