package io.macula.gossip.autoconfigure;

import java.nio.charset.StandardCharsets;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessageConverter;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The application that {@link AheadOfTimeIT} processes ahead of time. It must be a
 * top-level class, because Spring finds the generated code by the application's class
 * name.
 */
@Configuration(proxyBeanMethods = false)
@ImportAutoConfiguration({ GossipAutoConfiguration.class, GossipEndpointAutoConfiguration.class,
		GossipHealthContributorAutoConfiguration.class, GossipMetricsAutoConfiguration.class,
		GossipJacksonAutoConfiguration.class })
public class AheadOfTimeApplication {

	@Bean
	JsonMapper mapperThatNeedsTheService(GossipClusterService service) {
		return JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE).build();
	}

	@Bean
	ApplicationRunner printJson(GossipMessageConverter converter) {
		return (arguments) -> System.out
			.println("JSON: " + new String(converter.write(new Order(42)), StandardCharsets.UTF_8));
	}

	/**
	 * Start the application.
	 * @param arguments the command-line arguments
	 */
	public static void main(String[] arguments) {
		SpringApplication.run(AheadOfTimeApplication.class, arguments);
	}

	record Order(int orderId) {

	}

}
