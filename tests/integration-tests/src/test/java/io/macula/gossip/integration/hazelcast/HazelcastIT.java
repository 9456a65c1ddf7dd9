package io.macula.gossip.integration.hazelcast;

import java.util.List;
import java.util.stream.IntStream;

import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.integration.fixture.Instance;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for Hazelcast members in real processes.
 */
@Timeout(240)
@Tag("slow")
class HazelcastIT {

	@Test
	void membersShouldFormOneClusterWithoutAMergeWhenTheyStartSimultaneously() throws Exception {
		try (Cluster cluster = new Cluster()) {
			List<Instance> members = IntStream.range(0, 5)
				.mapToObj((i) -> cluster.launch("macula.gossip.hazelcast.enabled=true"))
				.toList();
			members.forEach((member) -> member.awaitAnswer("hazelcast", 5));
			assertThat(members).flatMap(Instance::lines).noneMatch((line) -> line.contains("MERGING"));
			members.get(0).ask("put colour red");
			assertThat(members.get(4).ask("get colour")).isEqualTo("red");
		}
	}

	@Test
	@Requires(Lan.Possible.class)
	void memberShouldNotStartOnANetworkWithoutAKey() throws Exception {
		try (Lan lan = new Lan(1); Cluster cluster = new Cluster()) {
			Instance member = cluster.launchOpen(lan, 1, "macula.gossip.hazelcast.enabled=true");
			assertThat(member.awaitExit()).isNotZero();
			assertThat(String.join("\n", member.lines())).contains("APPLICATION FAILED TO START",
					"its own Hazelcast cluster", "macula.gossip.secret");
		}
	}

}
