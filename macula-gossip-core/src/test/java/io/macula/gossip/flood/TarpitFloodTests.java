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
 * Tests five nodes of an open cluster while one core announces a thousand names whose
 * connections never respond. An open cluster dials any node that announces its own host.
 * No node goes down, and a node that leaves and returns links with all others again.
 */
@Tag("alone")
@Tag("once")
@Timeout(180)
@Requires(LoopbackAliases.class)
@Requires(Unix.class)
class TarpitFloodTests {

	@Test
	void whenAThousandNamesLeadToATarpitShouldKeepMembership() throws Exception {
		try (FloodScenario scenario = new FloodScenario(ConnectionMode.DISTRIBUTION,
				(builder) -> builder.links((links) -> links.setCookie(CookieChoice.OPEN_CLUSTER)))) {
			assertThat(scenario.assertSurvives(Flood.Kind.TARPIT))
				.as("the tarpit's summary of announcements sent and connections accepted")
				.matches("sent \\d{3,} for 1000 of 1000 names, which caught [1-9]\\d+ connections");
			scenario.assertResourcesReleased();
		}
	}

}
