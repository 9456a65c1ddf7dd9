package io.macula.gossip.discovery;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.ServiceMetadata;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.ParentContextApplicationContextInitializer;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for discovery when the web server runs in a child context.
 */
class WebChildContextIT {

	@Test
	void instanceShouldBeDiscoverableWhenItsWebServerRunsInAChildContext() {
		try (Applications applications = new Applications()) {
			ApplicationContext caller = applications.start("caller", Plain.class);
			ConfigurableApplicationContext parent = applications.start("orders", Plain.class,
					"spring.main.web-application-type=none");
			Awaitility.await().until(() -> caller.getBean(GossipClusterService.class).getTrustedNodes().size() == 2);
			DiscoveryClient discovery = caller.getBean(DiscoveryClient.class);
			try (ConfigurableApplicationContext child = new SpringApplicationBuilder(Plain.class)
				.initializers(new ParentContextApplicationContextInitializer(parent))
				.run("--server.port=0", "--management.server.port=0", "--server.servlet.context-path=/shop")) {
				ConfigurableApplicationContext admin = new SpringApplicationBuilder(Plain.class)
					.initializers(new ParentContextApplicationContextInitializer(parent))
					.run("--server.port=0");
				assertThat(parent.getBean(GossipClusterService.class).getMetadata())
					.doesNotContainValue(String.valueOf(Applications.port(admin)));
				Awaitility.await()
					.untilAsserted(
							() -> assertThat(discovery.getInstances("orders")).singleElement().satisfies((instance) -> {
								assertThat(instance.getPort()).isEqualTo(Applications.port(child));
								assertThat(instance.getMetadata())
									.containsEntry(ServiceMetadata.HTTP_CONTEXT_PATH, "/shop")
									.containsKey(ServiceMetadata.MANAGEMENT_PORT);
							}));
			}
			assertThat(discovery.getInstances("orders")).isEmpty();
		}
	}

	@EnableAutoConfiguration
	static class Plain {

	}

}
