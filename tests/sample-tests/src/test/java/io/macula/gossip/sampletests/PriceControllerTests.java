package io.macula.gossip.sampletests;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PriceController}, with two instances on loopback.
 */
class PriceControllerTests {

	private final LinkedNodes nodes = new LinkedNodes();

	@AfterEach
	void close() {
		this.nodes.close();
	}

	@Test
	void whenOneInstanceEvictsShouldReloadOnTheOther() {
		ConfigurableApplicationContext first = this.nodes.start("first", 0);
		PriceController second = this.nodes.start("second", 0).getBean(PriceController.class);
		Awaitility.await().until(() -> !LinkedNodes.service(first).getConnected().isEmpty());
		PriceController.Price cached = second.price();
		assertThat(evict(first, MediaType.APPLICATION_FORM_URLENCODED)).isEqualTo(415);
		assertThat(second.price()).isSameAs(cached);
		assertThat(evict(first, MediaType.APPLICATION_JSON)).isEqualTo(204);
		Awaitility.await().untilAsserted(() -> assertThat(second.price()).isNotSameAs(cached));
	}

	private static int evict(ConfigurableApplicationContext instance, MediaType type) {
		return RestClient.create(LinkedNodes.address(instance))
			.post()
			.uri("cluster/price/eviction")
			.contentType(type)
			.exchange((request, response) -> response.getStatusCode().value());
	}

}
