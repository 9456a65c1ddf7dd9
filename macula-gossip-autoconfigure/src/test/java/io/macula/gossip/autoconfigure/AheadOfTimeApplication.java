package io.macula.gossip.autoconfigure;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/**
 * The application that {@link AheadOfTimeTests} processes. It is a top-level class so
 * that Spring can find the generated code by its name.
 */
@Configuration(proxyBeanMethods = false)
@ImportAutoConfiguration({ GossipAutoConfiguration.class, GossipEndpointAutoConfiguration.class,
		GossipHealthContributorAutoConfiguration.class, GossipMetricsAutoConfiguration.class })
public class AheadOfTimeApplication {

	/**
	 * Start the application.
	 * @param arguments the command-line arguments
	 */
	public static void main(String[] arguments) {
		SpringApplication.run(AheadOfTimeApplication.class, arguments);
	}

}
