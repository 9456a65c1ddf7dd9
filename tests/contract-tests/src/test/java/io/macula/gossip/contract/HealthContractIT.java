package io.macula.gossip.contract;

import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@code /actuator/health} shows the members only with {@code show-details}.
 */
class HealthContractIT {

	@Test
	void healthShouldListTheOtherNodesWhenDetailsAreShown() {
		assertThat(health("show-details")).contains("\"connected\":2",
				"\"members\":[\"node0@127.0.0.1\",\"node1@127.0.0.1\"]");
	}

	@Test
	void healthShouldHideTheMembersWhenOnlyComponentsAreShown() {
		assertThat(health("show-components")).contains("\"gossip\":{\"status\":\"UP\"}").doesNotContain("node0");
	}

	private static String health(String setting) {
		try (Cluster cluster = Cluster.onLoopback()) {
			cluster.start(Application.class);
			cluster.start(Application.class);
			String port = cluster
				.start(Application.class, "spring.main.web-application-type=servlet",
						"management.endpoint.health." + setting + "=always")
				.getEnvironment()
				.getProperty("local.server.port");
			return RestClient.create()
				.get()
				.uri("http://127.0.0.1:" + port + "/actuator/health")
				.retrieve()
				.body(String.class);
		}
	}

	@EnableAutoConfiguration
	static class Application {

	}

}
