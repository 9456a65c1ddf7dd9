package io.macula.gossip.sample;

import io.macula.gossip.test.AutoConfigureTestGossip;
import io.macula.gossip.test.GossipTestNetwork;
import io.macula.gossip.test.GossipTestNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MembershipController}.
 */
@SpringBootTest(webEnvironment = WebEnvironment.NONE)
@AutoConfigureTestGossip
@ExtendWith(OutputCaptureExtension.class)
class MembershipControllerTests {

	@Autowired
	private GossipTestNetwork network;

	@Autowired
	private MembershipController controller;

	@Test
	void whenNodeJoinsAndLeavesShouldReportBoth(CapturedOutput output) {
		GossipTestNode billing = this.network.join("billing@db1.example");
		assertThat(this.controller.members().others()).containsExactly("billing@db1.example");
		billing.leave();
		assertThat(this.controller.members().others()).isEmpty();
		assertThat(this.controller.members().changes()).startsWith("billing@db1.example is down: it has stopped",
				"billing@db1.example is up");
		assertThat(output).contains("billing@db1.example is up", "billing@db1.example is down: LINK_CLOSED");
	}

	@Test
	void whenNodeStopsRespondingShouldReportItAsUnresponsive() {
		this.network.join("billing@db1.example").vanish();
		assertThat(this.controller.members().changes()).startsWith("billing@db1.example is down: it does not respond");
	}

}
