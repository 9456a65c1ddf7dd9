package io.macula.gossip.registry;

import java.util.ArrayDeque;
import java.util.Deque;

import io.macula.gossip.testing.Loopback;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The applications of one cluster, in this JVM.
 */
final class Instances implements AutoCloseable {

	private final String[] ports = { "macula.gossip.port=" + Loopback.freePort(),
			"macula.gossip.distribution.epmd-port=" + Loopback.freePort() };

	private final Deque<ConfigurableApplicationContext> contexts = new ArrayDeque<>();

	ConfigurableApplicationContext start(String name, Class<?> source, String... properties) {
		this.contexts.push(new SpringApplicationBuilder(source).properties(this.ports)
			.properties(properties)
			.registerShutdownHook(false)
			.run("--spring.application.name=" + name));
		return this.contexts.peek();
	}

	@Override
	public void close() {
		this.contexts.forEach(ConfigurableApplicationContext::close);
	}

}
