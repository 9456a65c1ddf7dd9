package io.macula.gossip.sample;

import java.time.Duration;

import io.macula.gossip.test.AutoConfigureTestGossip;
import io.macula.gossip.test.GossipTestNetwork;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LeaderJobController}.
 */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "server.address=127.0.0.1", "macula.gossip.node-name=self@127.0.0.1" })
@AutoConfigureTestGossip
class LeaderJobControllerTests {

	@Autowired
	private GossipTestNetwork network;

	@Autowired
	private LeaderJobController controller;

	@AfterEach
	void reset() {
		this.network.revokeLeadership();
	}

	@Test
	void jobShouldRunOnlyOnTheLeader() {
		this.controller.run();
		assertThat(this.controller.job().runs()).isZero();
		this.network.grantLeadership();
		assertThat(this.controller.job().leader()).isEqualTo("self@127.0.0.1");
		Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.untilAsserted(() -> assertThat(this.controller.job().runs()).isPositive());
	}

}
