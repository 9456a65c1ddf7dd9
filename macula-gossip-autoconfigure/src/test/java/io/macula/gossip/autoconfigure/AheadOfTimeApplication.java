package io.macula.gossip.autoconfigure;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/**
 * The application that {@link AheadOfTimeTests} processes ahead of time. It must be a
 * top-level class, because Spring finds the generated code by the application's class
 * name.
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
