package io.macula.gossip.integration.network;

import java.time.Duration;

import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.integration.fixture.Instance;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the health status when a firewall drops multicast.
 */
@Requires(Lan.Possible.class)
@Tag("slow")
class HealthIT {

	@ParameterizedTest
	@CsvSource({ "input,'',do not loop back,do not loop back,DOWN",
			"output,10.77.0.2,cannot be sent,Announcing on,UP" })
	void healthOfAConnectedNodeShouldStayUpWhenAFirewallDropsMulticast(String hook, String peers, String problem,
			String warning, String alone) throws Exception {
		try (Lan lan = new Lan(2); Cluster cluster = new Cluster()) {
			Instance filtered = cluster.launch(lan, 1, "macula.gossip.peers=" + peers);
			Instance other = cluster.launch(lan, 2);
			filtered.awaitAnswer("members", 2);
			lan.run("exec", 1, "nft",
					"add table ip t; add chain ip t c { type filter hook %s priority 0; }; add rule ip t c ip daddr 224.0.0.0/4 drop"
						.formatted(hook));
			Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> filtered.log().contains(warning));
			assertThat(filtered.ask("health")).contains("status=UP", problem);
			other.kill();
			Awaitility.await()
				.untilAsserted(
						() -> assertThat(filtered.ask("health")).contains("connected=0", "status=" + alone, problem));
		}
	}

}
