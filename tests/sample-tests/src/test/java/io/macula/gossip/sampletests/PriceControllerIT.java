package io.macula.gossip.sampletests;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for cache eviction in the sample, with two instances on loopback.
 */
class PriceControllerIT {

	private final LinkedNodes nodes = new LinkedNodes();

	@AfterEach
	void close() {
		this.nodes.close();
	}

	@Test
	void instanceShouldReloadThePriceWhenAnotherInstanceEvictsIt() {
		ConfigurableApplicationContext first = this.nodes.start("first", 0);
		ConfigurableApplicationContext second = this.nodes.start("second", 0);
		Awaitility.await().until(() -> !LinkedNodes.service(first).getConnected().isEmpty());
		String cached = LinkedNodes.price(second);
		assertThat(evict(first, MediaType.APPLICATION_FORM_URLENCODED)).isEqualTo(415);
		assertThat(LinkedNodes.price(second)).isEqualTo(cached);
		assertThat(evict(first, MediaType.APPLICATION_JSON)).isEqualTo(204);
		Awaitility.await().untilAsserted(() -> assertThat(LinkedNodes.price(second)).isNotEqualTo(cached));
	}

	private static int evict(ConfigurableApplicationContext instance, MediaType type) {
		return RestClient.create(LinkedNodes.address(instance))
			.post()
			.uri("cluster/price/eviction")
			.contentType(type)
			.exchange((request, response) -> response.getStatusCode().value());
	}

}
