package io.macula.gossip.simulation;

import java.util.Arrays;
import java.util.stream.IntStream;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.testing.Seed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests membership in a {@link ClusterSimulation} of up to 1,000 nodes on an unreliable
 * network.
 */
@Timeout(400)
@Tag("slow")
class ClusterSimulationIT {

	private static final int NODES = 1000;

	@Test
	void thousandNodesShouldConvergeOnAnUnreliableNetwork() {
		ClusterSimulation cluster = new ClusterSimulation(NODES, ConnectionMode.HEARTBEAT, Seed.of(getClass()));

		cluster.network().delay(1, 80);
		cluster.network().duplication(0.05);
		cluster.network().loss(0.10);
		cluster.runUntil(3_000);
		assertThat(cluster.view().average().orElseThrow())
			.as("average number of remote nodes that a node sees as up after three seconds")
			.isGreaterThan(0.99 * (NODES - 1));

		cluster.network().loss(0);
		cluster.runUntil(7_000);
		assertThat(cluster.view()).as("every node sees all other nodes as up once packet loss ends")
			.allMatch((seen) -> seen == NODES - 1);
		assertThat(cluster.nodes().stream().mapToInt(SimulatedNode::announcements).max().orElseThrow())
			.as("highest number of announcements that one node sent in seven seconds")
			.isLessThan(40);

		IntStream.range(0, 100).forEach(cluster::kill);
		cluster.runUntil(cluster.now() + 4 * 1_500);
		assertThat(cluster.view()).as("every survivor detects the 100 killed nodes within four intervals")
			.allMatch((seen) -> seen == NODES - 1 - 100);

		cluster.runUntil(cluster.now() + 100);
		IntStream.range(100, 200).forEach(cluster::leave);
		cluster.runUntil(cluster.now() + 200);
		assertThat(cluster.view()).as("every remaining node removes the 100 nodes that sent leave messages")
			.allMatch((seen) -> seen == NODES - 1 - 200);
		assertThat(cluster.alternationErrors()).isZero();
	}

	@Test
	void hundredNodesShouldLinkDespiteLossAndDelay() {
		ClusterSimulation cluster = new ClusterSimulation(100, ConnectionMode.DISTRIBUTION, Seed.of(getClass()));
		cluster.network().delay(1, 80);
		cluster.network().loss(0.10);
		cluster.runUntil(10_000);
		assertThat(cluster.view()).as("every node is linked to the other 99 nodes").allMatch((seen) -> seen == 99);
		assertThat(cluster.areLinksConsistent()).isTrue();
		assertThat(cluster.alternationErrors()).isZero();
	}

	@ParameterizedTest
	@EnumSource(ConnectionMode.class)
	void sameSeedShouldProduceTheSameSimulationResults(ConnectionMode mode) {
		assertThat(history(mode, 7)).isEqualTo(history(mode, 7)).isNotEqualTo(history(mode, 8));
	}

	private static String history(ConnectionMode mode, long seed) {
		ClusterSimulation cluster = new ClusterSimulation(50, mode, seed);
		cluster.network().loss(0.3);
		cluster.network().duplication(0.1);
		cluster.network().delay(1, 200);
		StringBuilder history = new StringBuilder();
		for (int millis = 0; millis < 20_000; millis += 500) {
			cluster.runUntil(millis);
			history.append(Arrays.toString(cluster.view().toArray()));
		}
		return history.toString();
	}

}
