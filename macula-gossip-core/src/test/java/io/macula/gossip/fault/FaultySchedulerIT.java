package io.macula.gossip.fault;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.service.diagnostics.ClusterHealth;
import io.macula.gossip.testing.Stopwatch;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a node recovers from a scheduler that throws, loses or delays tasks.
 */
@Tag("slow")
@Tag("timed")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FaultySchedulerIT {

	private static final Duration INTERVAL = Duration.ofMillis(500);

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	private final TestCluster cluster = new TestCluster();

	private final ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();

	private final AtomicInteger scheduled = new AtomicInteger();

	private final AtomicInteger scheduledByTicks = new AtomicInteger();

	private volatile BiFunction<Runnable, Instant, ScheduledFuture<?>> fault = this::scheduleNormally;

	FaultySchedulerIT() {
		this.scheduler.initialize();
	}

	@AfterEach
	void close() {
		this.cluster.close();
		this.scheduler.shutdown();
	}

	@Test
	void whenTheSchedulerThrowsShouldKeepTheNodeRunning() {
		this.fault = (task, time) -> {
			throw new IllegalStateException("not today");
		};
		GossipClusterService node = node();
		GossipClusterService other = other();
		node.start();
		other.start();
		Awaitility.await().atMost(TIMEOUT).until(() -> node.getConnected().equals(Set.of(other.getNodeName())));
		awaitRepeatedAnnouncements(other, node);
		assertResponsive(node);
		this.fault = this::scheduleNormally;
		awaitTicks();
		this.fault = (task, time) -> {
			throw new NoClassDefFoundError("not today either");
		};
		assertResponsive(node);
		assertStops(node);
	}

	@Test
	void nodeShouldRescheduleTasksThatTheSchedulerLoses() {
		this.fault = (task, time) -> (this.scheduled.incrementAndGet() % 3 == 0) ? scheduleNormally(() -> {
		}, time) : scheduleNormally(task, time);
		GossipClusterService node = node();
		GossipClusterService other = other();
		node.start();
		other.start();
		awaitTicks();
		awaitRepeatedAnnouncements(other, node);
		assertResponsive(node);
		assertStops(node);
	}

	@Test
	void nodeShouldRecoverWhenTheSchedulerLosesItsFirstTask() {
		this.fault = (task, time) -> (this.scheduled.incrementAndGet() == 1) ? scheduleNormally(() -> {
		}, time) : scheduleNormally(task, time);
		GossipClusterService node = node();
		node.start();
		awaitTicks();
		Awaitility.await().atMost(TIMEOUT).until(() -> node.getStatus().interfaces().get(0).ownHeardAt() != null);
		assertStops(node);
	}

	@Test
	void whenTheSchedulerRunsTasksOneSecondLateShouldKeepTheNodeRunning() {
		this.fault = (task, time) -> scheduleNormally(task, time.plusSeconds(1));
		GossipClusterService node = node();
		GossipClusterService other = other();
		node.start();
		other.start();
		awaitTicks();
		awaitRepeatedAnnouncements(other, node);
		assertResponsive(node);
		assertStops(node);
	}

	@ParameterizedTest
	@EnumSource(ConnectionMode.class)
	void nodeShouldBeUnhealthyButStayConnectedWhenItsSchedulerIsBlocked(ConnectionMode mode) throws Exception {
		TestCluster.Recorder seen = new TestCluster.Recorder();
		TestCluster.Recorder seenByOther = new TestCluster.Recorder();
		GossipClusterService node = this.cluster.node("a@127.0.0.1", this.scheduler,
				(builder) -> linked(builder, mode).listener(seen));
		GossipClusterService other = this.cluster.node("b@127.0.0.1",
				(builder) -> linked(builder, mode).listener(seenByOther));
		node.start();
		other.start();
		Awaitility.await()
			.atMost(TIMEOUT)
			.until(() -> node.getConnected().size() == 1 && other.getConnected().size() == 1);
		ClusterHealth health = new ClusterHealth(node, 0);
		assertThat(health.check().status()).isEqualTo("UP");

		CountDownLatch done = new CountDownLatch(1);
		try {
			Stopwatch blocked = Stopwatch.start();
			this.scheduler.execute(() -> awaitUninterruptibly(done));
			Awaitility.await()
				.atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(node.getStatus().problems())
					.anyMatch((problem) -> problem.startsWith("The gossip loop has not run for")));
			blocked.printElapsed("Health is DOWN for a blocked scheduler");
			assertThat(health.check().status()).isEqualTo("DOWN");
			awaitRepeatedAnnouncements(other, node);
		}
		finally {
			done.countDown();
		}
		Stopwatch free = Stopwatch.start();
		Awaitility.await().atMost(TIMEOUT).untilAsserted(() -> assertThat(health.check().status()).isEqualTo("UP"));
		free.printElapsed("Health is UP again with the scheduler free");
		awaitRepeatedAnnouncements(other, node);
		assertThat(seen.events).containsExactly("NodeDiscoveredEvent b@127.0.0.1", "NodeUpEvent b@127.0.0.1");
		assertThat(seenByOther.events).containsExactly("NodeDiscoveredEvent a@127.0.0.1", "NodeUpEvent a@127.0.0.1");
	}

	private static GossipClusterBuilder linked(GossipClusterBuilder builder, ConnectionMode mode) {
		return TestCluster.linked(builder).interval(INTERVAL).connectionMode(mode);
	}

	private static void awaitUninterruptibly(CountDownLatch done) {
		try {
			done.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private GossipClusterService node() {
		return this.cluster.node("a@127.0.0.1", new FaultyScheduler(), (builder) -> builder.interval(INTERVAL));
	}

	private GossipClusterService other() {
		return this.cluster.node("b@127.0.0.1", (builder) -> builder.interval(INTERVAL));
	}

	private ScheduledFuture<?> scheduleNormally(Runnable task, Instant time) {
		return this.scheduler.schedule(task, time);
	}

	/**
	 * Wait until the gossip loop's periodic task has run three more times. Each run
	 * schedules the next one, so this method counts calls to the scheduler. It cannot
	 * count announcements, because a node sends them even when the task is not running.
	 */
	private void awaitTicks() {
		int before = this.scheduledByTicks.get();
		Awaitility.await().atMost(TIMEOUT).until(() -> this.scheduledByTicks.get() >= before + 3);
	}

	private static void assertResponsive(GossipClusterService node) {
		assertThat(node.getNodes()).isNotNull();
		assertThat(node.getStatus().running()).isTrue();
		node.broadcastNow();
	}

	private static void assertStops(GossipClusterService node) {
		node.stop();
		assertThat(node.getNodes()).isEmpty();
	}

	private static void awaitRepeatedAnnouncements(GossipClusterService receiver, GossipClusterService node) {
		for (int i = 0; i < 3; i++) {
			Instant before = receiver.getNode(node.getNodeName()).map(GossipNode::lastHeardAt).orElse(Instant.EPOCH);
			Awaitility.await()
				.atMost(TIMEOUT)
				.until(() -> receiver.getNode(node.getNodeName())
					.filter((found) -> found.lastHeardAt().isAfter(before))
					.isPresent());
		}
	}

	/**
	 * A scheduler that delegates to the {@code fault} field. A test sets that field to
	 * make the scheduler throw an exception, lose a task or delay it.
	 */
	private final class FaultyScheduler implements TaskScheduler {

		@Override
		public ScheduledFuture<?> schedule(Runnable task, Instant startTime) {
			if (Thread.currentThread().getName().startsWith(FaultySchedulerIT.this.scheduler.getThreadNamePrefix())) {
				FaultySchedulerIT.this.scheduledByTicks.incrementAndGet();
			}
			return FaultySchedulerIT.this.fault.apply(task, startTime);
		}

		@Override
		public ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
			throw new AssertionError("The node is not expected to call this scheduler method");
		}

		@Override
		public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant startTime, Duration period) {
			throw new AssertionError("The node is not expected to call this scheduler method");
		}

		@Override
		public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
			throw new AssertionError("The node is not expected to call this scheduler method");
		}

		@Override
		public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant startTime, Duration delay) {
			throw new AssertionError("The node is not expected to call this scheduler method");
		}

		@Override
		public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
			throw new AssertionError("The node is not expected to call this scheduler method");
		}

	}

}
