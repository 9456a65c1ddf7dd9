package io.macula.gossip.cluster;

import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.support.ServiceInternals;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@code isJoining()} returns true while a node starts, and returns false
 * again later.
 */
class JoiningTests {

	private final TestCluster cluster = new TestCluster();

	private final List<Boolean> statesDuringStart = new CopyOnWriteArrayList<>();

	private GossipClusterService node;

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void nodeShouldReportThatItIsJoiningWhileItStarts() {
		InstantSource clock = this::recordStateDuringStart;
		this.node = this.cluster.linkedNode("a@127.0.0.1", (builder) -> builder.clock(clock.withZone(ZoneOffset.UTC)));
		for (int start = 0; start < 2; start++) {
			this.statesDuringStart.clear();
			assertThat(this.node.isJoining()).isFalse();
			this.node.start();
			assertThat(this.statesDuringStart)
				.as("isJoining(), isStarting() and isFindingNodes() while start() is running")
				.containsExactly(true, true, false);
			Awaitility.await().until(() -> !this.node.isJoining());
			this.node.stop();
		}
	}

	/**
	 * Record {@code isJoining()}, {@code isStarting()} and {@code isFindingNodes()} from
	 * inside {@code start()}. To get called there, this method acts as the node's clock,
	 * which {@code start()} reads just before discovery begins.
	 * <p>
	 * {@code isFindingNodes()} must still be false at that point, because callers may
	 * block while it is true. A caller that blocked inside {@code start()} would keep
	 * discovery from ever beginning.
	 */
	private Instant recordStateDuringStart() {
		if (this.statesDuringStart.isEmpty() && this.node != null && this.node.isRunning()) {
			ServiceInternals internals = ServiceInternals.of(this.node);
			this.statesDuringStart
				.addAll(List.of(this.node.isJoining(), internals.isOpening(), internals.isFindingNodes()));
		}
		return Instant.now();
	}

}
