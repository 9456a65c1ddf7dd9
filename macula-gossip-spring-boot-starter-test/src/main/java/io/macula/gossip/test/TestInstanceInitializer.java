package io.macula.gossip.test;

import java.util.HashMap;
import java.util.Map;

import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.autoconfigure.binding.TestEnvironment;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.service.GossipClusterBuilderCustomizer;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;

/**
 * Prepares one instance of a {@link GossipTestCluster}: its node joins the test's
 * network, and its servers get free ports.
 */
final class TestInstanceInitializer implements ApplicationContextInitializer<GenericApplicationContext> {

	private static final String MANAGEMENT_PORT = "management.server.port";

	private final LoopbackNetwork network;

	TestInstanceInitializer(LoopbackNetwork network) {
		this.network = network;
	}

	@Override
	public void initialize(GenericApplicationContext context) {
		ConfigurableEnvironment environment = context.getEnvironment();
		TestEnvironment.prepare(environment, true);
		MapPropertySource servers = new MapPropertySource("gossipTestCluster", serverProperties(environment));
		MutablePropertySources sources = environment.getPropertySources();
		// The test's own properties come first
		if (sources.contains(CommandLinePropertySource.COMMAND_LINE_PROPERTY_SOURCE_NAME)) {
			sources.addAfter(CommandLinePropertySource.COMMAND_LINE_PROPERTY_SOURCE_NAME, servers);
		}
		else {
			sources.addFirst(servers);
		}
		ConfigurationPropertySources.attach(environment);
		context.registerBean("gossipOnLoopback", GossipClusterBuilderCustomizer.class,
				() -> new Customizer(this.network, context.getBeanProvider(GossipProperties.class)));
	}

	private static Map<String, Object> serverProperties(Environment environment) {
		Map<String, Object> properties = new HashMap<>(
				Map.of("server.port", 0, "server.address", LoopbackNetwork.LOOPBACK, "spring.grpc.server.port", 0,
						"spring.jmx.unique-names", true, "spring.application.admin.enabled", false));
		String management = environment.getProperty(MANAGEMENT_PORT, "");
		// A negative port turns that server off, and an empty one shares the main server
		if (management.equals(environment.getProperty("server.port", "8080"))) {
			properties.put(MANAGEMENT_PORT, "");
		}
		else if (!management.isEmpty() && !management.startsWith("-")) {
			properties.put(MANAGEMENT_PORT, 0);
			properties.put("management.server.address", LoopbackNetwork.LOOPBACK);
		}
		return properties;
	}

	/**
	 * Runs after the application's own customizers, so that those cannot reach another
	 * host.
	 */
	private record Customizer(LoopbackNetwork network,
			ObjectProvider<GossipProperties> properties) implements GossipClusterBuilderCustomizer {

		@Override
		public void customize(GossipClusterBuilder builder) {
			this.network.configure(builder, this.properties);
			// A configured name would be the same on all instances
			builder.nodeName(null).advertisedHost(null).advertisedPort(null);
		}

	}

}
