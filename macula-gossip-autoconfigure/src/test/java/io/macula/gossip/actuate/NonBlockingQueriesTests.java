package io.macula.gossip.actuate;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReentrantLock;

import io.macula.gossip.GossipClusterService;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.health.contributor.Status;
import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that queries such as {@code getNodes()} and the health check do not block while
 * another thread holds the lock on the node's membership state.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NonBlockingQueriesTests {

	private final LoopbackNodes cluster = new LoopbackNodes();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void whenAnotherThreadHoldsTheStateLockShouldNotBlockStatusQueries() throws Exception {
		GossipClusterService node = this.cluster.start("a@127.0.0.1",
				(builder) -> builder.interval(Duration.ofSeconds(5)));
		GossipClusterService other = this.cluster.start("b@127.0.0.1",
				(builder) -> builder.interval(Duration.ofSeconds(5)));

		Awaitility.await().until(() -> node.getConnected().equals(Set.of(other.getNodeName())));
		SimpleMeterRegistry meters = new SimpleMeterRegistry();
		new GossipMetrics(Set.of(node)).bindTo(meters);
		CountDownLatch locked = new CountDownLatch(1);
		CountDownLatch queried = new CountDownLatch(1);
		Thread holder = new Thread(() -> hold(lock(node), locked, queried));
		holder.start();
		locked.await();
		try {
			assertThat(node.getNodes()).hasSize(1);
			assertThat(node.getNode(other.getNodeName())).isPresent();
			assertThat(node.getDiscovered()).hasSize(1);
			assertThat(node.getConnected()).hasSize(1);
			assertThat(node.explain(other.getNodeName()).get(0)).startsWith("It has been connected to this node since");
			assertThat(new GossipHealthIndicator(node, 1).health().getStatus()).isEqualTo(Status.UP);
			assertThat(TestGossipClusterService.endpoint(Set.of(node)).gossip().clusters().get("default").members())
				.hasSize(1);
			assertThat(meters.get("macula.gossip.nodes").tag("state", "connected").gauge()).extracting(Gauge::value)
				.isEqualTo(1.0);
			assertThat(lock(node).isLocked()).isTrue();
		}
		finally {
			queried.countDown();
			holder.join();
		}
	}

	private static void hold(ReentrantLock lock, CountDownLatch locked, CountDownLatch until) {
		lock.lock();
		try {
			locked.countDown();
			until.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			lock.unlock();
		}
	}

	private static ReentrantLock lock(GossipClusterService service) {
		Object found = service;
		for (String field : new String[] { "running", "session", "loop", "lock" }) {
			found = ReflectionTestUtils.getField(found, field);
		}
		return (ReentrantLock) found;
	}

}
