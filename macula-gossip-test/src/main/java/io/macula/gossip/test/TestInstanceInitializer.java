package io.macula.gossip.test;

import java.util.HashMap;
import java.util.Map;

import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.autoconfigure.binding.TestEnvironment;
import io.macula.gossip.service.GossipClusterBuilder;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;

/**
 * Prepares one instance of a {@link GossipTestCluster}: its node joins the test's
 * network, and its servers get free ports.
 */
final class TestInstanceInitializer implements ApplicationContextInitializer<ConfigurableApplicationContext> {

	private static final String MANAGEMENT_PORT = "management.server.port";

	private final LoopbackNetwork network;

	TestInstanceInitializer(LoopbackNetwork network) {
		this.network = network;
	}

	@Override
	public void initialize(ConfigurableApplicationContext context) {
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
		ConfigurableListableBeanFactory beans = context.getBeanFactory();
		beans.addBeanPostProcessor(new LoopbackSettings(this.network, beans.getBeanProvider(GossipProperties.class)));
	}

	private static Map<String, Object> serverProperties(Environment environment) {
		Map<String, Object> properties = new HashMap<>(
				Map.of("server.port", 0, "server.address", LoopbackNetwork.LOOPBACK, "spring.grpc.server.port", 0,
						"spring.jmx.unique-names", true, "spring.application.admin.enabled", false));
		String management = port(environment, MANAGEMENT_PORT, "");
		// A negative port turns that server off, and an empty one shares the main server
		if (!management.equals("0") && management.equals(port(environment, "server.port", "8080"))) {
			properties.put(MANAGEMENT_PORT, "");
		}
		else if (!management.isEmpty() && !management.startsWith("-")) {
			properties.put(MANAGEMENT_PORT, 0);
			properties.put("management.server.address", LoopbackNetwork.LOOPBACK);
		}
		return properties;
	}

	/**
	 * Unlike the environment, a binder accepts a variable that is not set.
	 */
	private static String port(Environment environment, String name, String defaultPort) {
		return Binder.get(environment).bind(name, String.class).orElseGet(() -> defaultPort);
	}

	/**
	 * Changes the builder after all of the application's customizers, whatever their
	 * order.
	 */
	private record LoopbackSettings(LoopbackNetwork network,
			ObjectProvider<GossipProperties> properties) implements BeanPostProcessor {

		@Override
		public Object postProcessAfterInitialization(Object bean, String name) {
			if (bean instanceof GossipClusterBuilder builder) {
				this.network.configure(builder, this.properties);
				// A configured name would be the same on all instances
				builder.nodeName(null).advertisedHost(null).advertisedPort(null);
			}
			else if (bean instanceof GossipProperties configured) {
				// The instances would send their requests to these addresses
				configured.setAdvertisedHost(null);
				configured.getDiscovery().setHost(null);
				configured.getDiscovery().setPort(null);
			}
			return bean;
		}

	}

}
