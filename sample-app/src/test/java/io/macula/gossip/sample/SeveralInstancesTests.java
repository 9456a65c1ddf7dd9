package io.macula.gossip.sample;

import java.util.List;

import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.test.GossipTestCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests three real instances of the sample in this JVM.
 */
class SeveralInstancesTests {

	@Test
	void jobShouldRunOnOneInstanceAndAnEvictionReachTheOthersAlsoAfterTheLeaderCrashes() {
		try (GossipTestCluster cluster = GossipTestCluster.start(3, SampleApplication.class)) {
			assertOneLeaderAndFreshCaches(cluster);
			cluster.crash(cluster.awaitLeader());
			assertOneLeaderAndFreshCaches(cluster);
		}
	}

	private void assertOneLeaderAndFreshCaches(GossipTestCluster cluster) {
		LeaderJobController leader = cluster.awaitLeader().getBean(LeaderJobController.class);
		Awaitility.await().until(() -> leader.job().runs() > 1);
		assertThat(cluster.beans(LeaderJobController.class)).filteredOn((each) -> each.job().runs() > 0)
			.containsExactly(leader);
		List<PriceController> prices = cluster.beans(PriceController.class);
		List<PriceController.Price> cached = prices.stream().map(PriceController::price).toList();
		prices.get(0).evict();
		cluster.beans(ClusterCaches.class).get(0).flush().join();
		assertThat(prices).extracting(PriceController::price).doesNotContainAnyElementsOf(cached);
	}

}
