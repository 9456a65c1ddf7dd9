package io.macula.gossip.cluster;

import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.support.JoinProgress;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the joining state of a node that is starting.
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
	 * Record the joining state while {@code start()} is running. The test installs this
	 * method as the node's clock, because {@code start()} reads the clock just before
	 * discovery begins. {@code isFindingNodes()} must still be false at that point.
	 * Otherwise, code that runs inside {@code start()} could wait for discovery and
	 * deadlock.
	 */
	private Instant recordStateDuringStart() {
		if (this.statesDuringStart.isEmpty() && this.node != null && this.node.isRunning()) {
			JoinProgress progress = new JoinProgress(this.node);
			this.statesDuringStart
				.addAll(List.of(this.node.isJoining(), progress.isStarting(), progress.isFindingNodes()));
		}
		return Instant.now();
	}

}
