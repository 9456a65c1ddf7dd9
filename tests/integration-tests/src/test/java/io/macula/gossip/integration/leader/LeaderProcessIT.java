package io.macula.gossip.integration.leader;

import java.time.Duration;
import java.util.Arrays;

import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.integration.fixture.Instance;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for leadership when a process exits by itself, restarts, or gets a new address.
 */
@Tag("slow")
class LeaderProcessIT {

	private static final String LEADER = "macula.gossip.leader.enabled=true";

	@ParameterizedTest
	@ValueSource(strings = { "yield-and-exit", "exit-in-job" })
	void shutdownShouldNotWaitForAListenerOrJobThatCalledSystemExit(String command) throws Exception {
		try (Cluster cluster = new Cluster()) {
			Instance first = cluster.launch(LEADER);
			first.awaitAnswer("leader", first.name());
			Instance second = cluster.launch(LEADER);
			second.awaitAnswer("leader", first.name());
			first.writeLine(command);
			// The shutdown must not wait for the thread that called System.exit. If it
			// did, it would block for 20 s and exceed this 15 s limit.
			Awaitility.await().atMost(Duration.ofSeconds(15)).until(() -> !first.isAlive());
			second.awaitAnswer("leader", second.name());
			assertThat(first.log()).contains("has left").doesNotContain("has not returned");
		}
	}

	@Test
	void whenACrashedLeaderRestartsBeforeFailoverShouldSkipNodeDownListenersAndWarn() throws Exception {
		String[] settings = { LEADER, "macula.gossip.leader.minimum-nodes=2",
				"macula.gossip.node-name=orders-0@127.0.0.1" };
		try (Cluster cluster = new Cluster()) {
			Instance first = cluster.launch(settings);
			first.name();
			Instance second = cluster.launch(Arrays.copyOf(settings, 2));
			second.awaitAnswer("members", 2);
			second.awaitAnswer("leader", first.name());
			// Killing the first instance leaves no leader, because minimum-nodes is 2.
			// The second instance must defer calling its @LeaderOnly NodeDownEvent
			// listener while there is no leader.
			first.kill();
			second.awaitAnswer("leader", "none");
			cluster.launch(settings).awaitAnswer("members", 2);
			Awaitility.await()
				.untilAsserted(() -> assertThat(second.log())
					.containsPattern("WARN.*release\\(NodeDownEvent\\) for orders-0@127.0.0.1, because a new process"));
			assertThat(second.printed("released")).isEmpty();
		}
	}

	@Test
	@Requires(Lan.Possible.class)
	void followerShouldNotBecomeLeaderWhenItsAddressChanges() throws Exception {
		try (Lan lan = new Lan(2); Cluster cluster = new Cluster()) {
			Instance first = cluster.launch(lan, 1, LEADER);
			first.awaitAnswer("leader", first.name());
			Instance second = cluster.launch(lan, 2, LEADER);
			second.awaitAnswer("leader", first.name());
			lan.run("address", 2, "10.77.0.22");
			Awaitility.await().until(() -> second.log().contains("its address has changed"));
			second.awaitAnswer("leader", first.name());
			assertThat(second.log()).doesNotContain("is now the leader");
		}
	}

}
