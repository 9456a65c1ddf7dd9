package io.macula.gossip.discovery;

import java.util.List;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.DefaultTyping;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.BasicPolymorphicTypeValidator;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the endpoints and meters in an application that customizes its JSON mapper
 * and meter tags.
 */
class ApplicationSettingsIT {

	private final Applications applications = new Applications();

	@AfterEach
	void close() {
		this.applications.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "servlet", "reactive" })
	void jacksonDefaultTypingShouldNotAffectEndpointJson(String type) {
		int port = Applications.port(this.applications.start("orders", Application.class,
				"spring.main.web-application-type=" + type, "management.endpoints.web.exposure.include=*"));
		for (String path : List.of("gossip", "gossip/default", "gossip/default/a@b", "gossiptargets",
				"gossipdashboard/data", "gossipdashboard/default/a@b")) {
			assertThat(Applications.get(port, "/actuator/" + path, "Accept", "application/json")).as(path)
				.matches("200 [\\[{].*")
				.doesNotContain("java.util", "io.macula", "connection_mode");
		}
	}

	@Test
	void metersShouldKeepTheApplicationsOwnClusterTag() {
		MeterRegistry meters = this.applications
			.start("orders", Application.class, "management.metrics.tags.cluster=prod-eu")
			.getBean(MeterRegistry.class);
		assertThat(meters.find("macula.gossip.links").tags("cluster", "prod-eu", "gossip_cluster", "default").gauge())
			.isNotNull();
	}

	@EnableAutoConfiguration
	static class Application {

		@Bean
		JsonMapper jsonMapper() {
			return JsonMapper.builder()
				.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
				.activateDefaultTyping(BasicPolymorphicTypeValidator.builder().allowIfBaseType(Object.class).build(),
						DefaultTyping.NON_FINAL)
				.build();
		}

		@Bean
		@Order(-1)
		MeterFilter gossipClusterTag() {
			return MeterFilter.renameTag("macula.gossip", "cluster", "gossip_cluster");
		}

	}

}
