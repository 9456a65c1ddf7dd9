package io.macula.gossip.fault;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipListener;
import io.macula.gossip.fixture.TestCluster;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that interrupts close no socket and end no thread. The test calls the API with
 * the interrupt flag set. Listeners, handlers and scheduled tasks also set the flag on
 * their own threads.
 */
@Timeout(60)
class InterruptIT {

	private final TestCluster cluster = new TestCluster();

	private final ThreadPoolTaskScheduler interrupted = new InterruptedScheduler();

	private final List<String> handled = new ArrayList<>();

	private final TestCluster.Recorder recorder = new TestCluster.Recorder();

	@AfterEach
	void close() {
		this.cluster.close();
		this.interrupted.shutdown();
	}

	@Test
	void nodeShouldKeepWorkingWhenItsThreadsAreInterrupted() {
		this.interrupted.initialize();
		GossipClusterService node = this.cluster.node("a@127.0.0.1", this.interrupted,
				(builder) -> TestCluster.linked(builder).listener(new InterruptingListener()).listener(this.recorder));
		node.getMessenger().register("echo", (message) -> {
			synchronized (this.handled) {
				this.handled.add(String.valueOf(message.body()));
			}
			Thread.currentThread().interrupt();
			return message.body();
		});
		GossipClusterService other = this.cluster.node("b@127.0.0.1", TestCluster::linked);
		other.start();
		runInterrupted(node::start);
		await().until(() -> node.getConnected().equals(Set.of(other.getNodeName()))
				&& other.getConnected().equals(Set.of(node.getNodeName())));

		long sent = node.getAnnouncementCount(AnnouncementResult.SENT);
		runInterrupted(node::broadcastNow);
		assertThat(node.getAnnouncementCount(AnnouncementResult.SENT)).isGreaterThan(sent);
		runInterrupted(() -> node.updateMetadata(Map.of("zone", "a")));
		runInterrupted(() -> other.getMessenger().send(node.getNodeName(), "echo", 1));
		runInterrupted(() -> other.getMessenger().send(node.getNodeName(), "echo", 2));
		await().until(() -> {
			synchronized (this.handled) {
				return this.handled.equals(List.of("1", "2"));
			}
		});
		await().until(() -> other.getNode(node.getNodeName()).orElseThrow().metadata().containsKey("zone"));
		assertThat(node.getAnnouncementCount(AnnouncementResult.FAILED)).isZero();
		assertThat(node.getStatus().problems()).isEmpty();

		runInterrupted(other::stop);
		await().until(() -> this.recorder.events.contains("NodeDownEvent b@127.0.0.1 LINK_CLOSED"));
		runInterrupted(other::start);
		await().until(() -> node.getConnected().equals(Set.of(other.getNodeName()))
				&& other.getConnected().equals(Set.of(node.getNodeName())));
		runInterrupted(node::stop);
		await().until(() -> other.getConnected().isEmpty());
		// Poll for the last event. On an interrupted thread, stop() returns without
		// waiting for events to be delivered.
		await().untilAsserted(
				() -> assertThat(this.recorder.events.stream().filter((event) -> !event.startsWith("NodeMetadata")))
					.containsExactly("NodeDiscoveredEvent b@127.0.0.1", "NodeUpEvent b@127.0.0.1",
							"NodeDownEvent b@127.0.0.1 LINK_CLOSED", "NodeUpEvent b@127.0.0.1",
							"NodeDownEvent b@127.0.0.1 STOPPED"));
	}

	/**
	 * Run an action with the interrupt flag set, and assert that the flag is still set
	 * afterwards.
	 */
	private static void runInterrupted(Runnable action) {
		Thread.currentThread().interrupt();
		try {
			action.run();
		}
		finally {
			assertThat(Thread.interrupted()).as("the caller's interrupt flag is preserved").isTrue();
		}
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(Duration.ofSeconds(10)).pollInterval(Duration.ofMillis(10));
	}

	private static final class InterruptingListener implements GossipListener {

		@Override
		public void onEvent(GossipEvent event) {
			Thread.currentThread().interrupt();
		}

	}

	/**
	 * A scheduler that sets the interrupt flag before it runs each task.
	 */
	private static final class InterruptedScheduler extends ThreadPoolTaskScheduler {

		@Override
		public ScheduledFuture<?> schedule(Runnable task, Instant startTime) {
			return super.schedule(() -> {
				Thread.currentThread().interrupt();
				task.run();
			}, startTime);
		}

	}

}
