package io.macula.gossip.flood;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.service.config.CookieChoice;
import io.macula.gossip.testing.Flood;
import io.macula.gossip.testing.LoopbackAliases;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Unix;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests five nodes without a secret while another process announces 1,000 fake nodes. The
 * real nodes dial the fake nodes and reach a tarpit: a port that accepts connections and
 * never responds. No real node may go down, and a restarted node must link with all other
 * real nodes again.
 */
@Tag("slow")
@Tag("alone")
@Timeout(180)
@Requires(LoopbackAliases.class)
@Requires(Unix.class)
class TarpitFloodIT {

	@Test
	void realNodesShouldStayUpWhenAThousandFakeNodesNeverRespond() throws Exception {
		try (FloodScenario scenario = new FloodScenario(ConnectionMode.DISTRIBUTION,
				(builder) -> builder.links((links) -> links.setCookie(CookieChoice.OPEN_CLUSTER)))) {
			assertThat(scenario.assertSurvives(Flood.Kind.TARPIT))
				.as("the flood registered all 1000 fake nodes with EPMD and accepted at least ten connections")
				.matches("sent \\d{3,} for 1000 of 1000 names, which caught [1-9]\\d+ connections");
			scenario.assertResourcesReleased();
		}
	}

}
