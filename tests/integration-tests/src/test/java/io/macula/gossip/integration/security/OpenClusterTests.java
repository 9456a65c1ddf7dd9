package io.macula.gossip.integration.security;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipHandler;
import io.macula.gossip.actuate.GossipEndpoint;
import io.macula.gossip.integration.fixture.Cluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the warning about handlers that any host can call.
 */
@ExtendWith(OutputCaptureExtension.class)
class OpenClusterTests {

	private static final String NO_SECRET = "macula.gossip.secret";

	private final Cluster cluster = new Cluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void warningAboutUnprotectedHandlersShouldListOnlyTheApplicationsOwnHandlers(CapturedOutput output) {
		ApplicationContext context = this.cluster.start("orders", Prices.class, NO_SECRET,
				"macula.gossip.leader.enabled=true", "macula.gossip.phoenix.pubsub=Shop.PubSub",
				"management.endpoints.web.exposure.include=gossip");
		assertThat(output).containsOnlyOnce("can call the handlers").contains("handlers [prices],");
		context.getBean(GossipClusterService.class).getMessenger().register("rates", (message) -> 1);
		assertThat(output).containsOnlyOnce("handlers [rates],");
		assertThat(context.getBean(GossipEndpoint.class).cluster("default").warnings())
			.anyMatch((warning) -> warning.contains("handlers [prices, rates],"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "secret=another long text", "trust-open-cluster=true", "auto-startup=false" })
	void whenNoUntrustedHostCanConnectShouldNotWarnAboutUnprotectedHandlers(String property, CapturedOutput output) {
		this.cluster.startUnconnected("orders", Prices.class, NO_SECRET, "macula.gossip." + property);
		assertThat(output).doesNotContain("can call the handlers");
	}

	@EnableAutoConfiguration
	static class Prices {

		@GossipHandler("prices")
		int price() {
			return 1;
		}

	}

}
