package io.macula.gossip.service.linking;

import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

import io.macula.gossip.NodeDownReason;
import io.macula.gossip.service.linking.SimulatedExchange.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PeerExchange} in seeded simulations of 3 to 10 nodes. A failure
 * message gives the random seed. {@code -Dgossip.test.seeds} sets the number of
 * simulations per test.
 */
@Timeout(value = 1, unit = TimeUnit.HOURS)
class PeerExchangeSimulationIT {

	private static final int MAX_NODES = 10;

	private static final int SETTLE_INTERVALS = 8;

	@Test
	void whenAllOutagesEndShouldFormAFullMesh() {
		forSeeds((cluster, random) -> {
			injectFaults(cluster, random);
			cluster.cuts().clear();
			cluster.run(SETTLE_INTERVALS);
			assertFullMesh(cluster);
		});
	}

	@Test
	void nodesWithACommonNeighbourShouldLinkAgainAfterAnOutage() {
		forSeeds((cluster, random) -> {
			injectFaults(cluster, random);
			while (!cluster.cuts().isEmpty()) {
				List<Node> pair = cluster.cuts().remove(random.nextInt(cluster.cuts().size()));
				boolean shared = pair.get(0).neighbours().stream().anyMatch(pair.get(1)::isLinkedWith);
				cluster.run(SETTLE_INTERVALS);
				assertThat(!shared || pair.get(0).isLinkedWith(pair.get(1)))
					.as("nodes %s reconnect after the outage if they have a common neighbour", pair)
					.isTrue();
			}
		});
	}

	@Test
	void remainingNodesShouldForgetAStoppedNode() {
		forSeeds((cluster, random) -> {
			injectFaults(cluster, random);
			Node gone = cluster.any();
			cluster.stop(gone, anyStop(random));
			cluster.run(SETTLE_INTERVALS + SimulatedExchange.FORGET_AFTER);
			assertThat(cluster.nodes()).noneMatch((node) -> node.hasLearned(gone));
			long messages = cluster.messages();
			cluster.run(SETTLE_INTERVALS);
			assertThat(cluster.messages()).isEqualTo(messages);
		});
	}

	/**
	 * Randomly cut network paths, start nodes and stop nodes, without ever partitioning
	 * the cluster. Then run the simulation until the running nodes have forgotten the
	 * stopped nodes.
	 */
	private static void injectFaults(SimulatedExchange cluster, Random random) {
		if (random.nextBoolean()) {
			splitAroundOneNode(cluster);
		}
		for (int faults = random.nextInt(2) * random.nextInt(25); faults >= 0; faults--) {
			Node node = cluster.any();
			Node other = cluster.any();
			int fault = random.nextInt(10);
			if (fault == 0 && cluster.nodes().size() < MAX_NODES) {
				cluster.join();
			}
			else if (fault == 1 && cluster.nodes().size() > 3
					&& reachable(other, (from, to) -> from != node && to != node) == cluster.nodes().size() - 1) {
				cluster.stop(node, anyStop(random));
			}
			else if (node.isLinkedWith(other) && reachable(node,
					(from, to) -> !Set.of(from, to).equals(Set.of(node, other))) == cluster.nodes().size()) {
				cluster.cut(node, other);
			}
			cluster.run(random.nextInt(2) * random.nextInt(5));
		}
		cluster.run(SETTLE_INTERVALS + SimulatedExchange.FORGET_AFTER);
	}

	private static void splitAroundOneNode(SimulatedExchange cluster) {
		List<Node> nodes = cluster.nodes();
		int middle = nodes.size() / 2;
		for (Node left : nodes.subList(0, middle)) {
			nodes.subList(middle + 1, nodes.size()).forEach((right) -> cluster.cut(left, right));
		}
	}

	private static NodeDownReason anyStop(Random random) {
		return random.nextBoolean() ? NodeDownReason.LEFT : NodeDownReason.LINK_CLOSED;
	}

	/**
	 * Count the nodes that are reachable from {@code start}, including {@code start}
	 * itself. Follow only the links that {@code usable} accepts.
	 */
	private static int reachable(Node start, BiPredicate<Node, Node> usable) {
		Set<Node> found = new HashSet<>(Set.of(start));
		boolean grown = true;
		while (grown) {
			grown = found.addAll(found.stream()
				.flatMap((from) -> from.neighbours().stream().filter((to) -> usable.test(from, to)))
				.toList());
		}
		return found.size();
	}

	private static void assertFullMesh(SimulatedExchange cluster) {
		assertThat(cluster.nodes())
			.allSatisfy((node) -> assertThat(node.neighbours()).hasSize(cluster.nodes().size() - 1));
	}

	private static void forSeeds(BiConsumer<SimulatedExchange, Random> scenario) {
		int first = Integer.getInteger("gossip.test.seed", 0);
		for (int seed = first; seed < first + Integer.getInteger("gossip.test.seeds", 40); seed++) {
			Random random = new Random(new SplittableRandom(seed).nextLong());
			SimulatedExchange cluster = new SimulatedExchange(random);
			try {
				for (int size = 3 + random.nextInt(MAX_NODES - 2); size > 0; size--) {
					cluster.join();
					cluster.run(random.nextInt(3));
				}
				cluster.run(SETTLE_INTERVALS);
				assertFullMesh(cluster);
				scenario.accept(cluster, random);
			}
			catch (AssertionError ex) {
				throw new AssertionError("Seed " + seed + ": " + ex.getMessage(), ex);
			}
		}
	}

}
