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

class JoiningTests {

	private final TestCluster cluster = new TestCluster();

	private final List<Boolean> answers = new CopyOnWriteArrayList<>();

	private GossipClusterService node;

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void whenStartHasNotReturnedShouldBeJoiningWithoutMakingCallersWait() {
		InstantSource clock = this::askDuringStart;
		this.node = this.cluster.linkedNode("a@127.0.0.1", (builder) -> builder.clock(clock.withZone(ZoneOffset.UTC)));
		for (int start = 0; start < 2; start++) {
			this.answers.clear();
			assertThat(this.node.isJoining()).isFalse();
			this.node.start();
			assertThat(this.answers).as("joining, starting, finding nodes").containsExactly(true, true, false);
			Awaitility.await().until(() -> !this.node.isJoining());
			this.node.stop();
		}
	}

	/**
	 * A starting node reads its clock before it can find any node. A caller that waited
	 * for the others here would wait for itself.
	 */
	private Instant askDuringStart() {
		if (this.answers.isEmpty() && this.node != null && this.node.isRunning()) {
			JoinProgress progress = new JoinProgress(this.node);
			this.answers.addAll(List.of(this.node.isJoining(), progress.isStarting(), progress.isFindingNodes()));
		}
		return Instant.now();
	}

}
