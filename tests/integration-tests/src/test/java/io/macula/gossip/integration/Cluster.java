package io.macula.gossip.integration;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Loopback;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Applications that form a cluster of their own on the loopback interface, in this JVM or
 * as processes.
 */
final class Cluster implements AutoCloseable {

	private final int epmdPort = Loopback.freePort();

	private final List<String> common = List.of("macula.gossip.auto-startup=true",
			"macula.gossip.secret=a long random text", "macula.gossip.interfaces=127.0.0.1", "macula.gossip.ttl=0",
			"macula.gossip.port=" + Loopback.freePort(), "macula.gossip.distribution.epmd-port=" + this.epmdPort);

	private final Deque<Runnable> closers = new ArrayDeque<>();

	private final List<GossipClusterService> services = new CopyOnWriteArrayList<>();

	/**
	 * Start an application in this JVM, and wait until it is connected with the others
	 * here. A property without a value removes a common one.
	 */
	ConfigurableApplicationContext start(String name, Class<?> source, String... properties) {
		ConfigurableApplicationContext context = startUnconnected(name, source, properties);
		this.services.add(context.getBean(GossipClusterService.class));
		this.services.removeIf((service) -> !service.isRunning());
		Awaitility.await()
			.until(() -> this.services.stream()
				.allMatch((service) -> service.getTrustedNodes().size() >= this.services.size()));
		return context;
	}

	/**
	 * Start an application in this JVM without waiting for its links.
	 */
	ConfigurableApplicationContext startUnconnected(String name, Class<?> source, String... properties) {
		ConfigurableApplicationContext context = new SpringApplicationBuilder(source)
			.properties(this.common.stream()
				.filter((property) -> Stream.of(properties).noneMatch((removed) -> property.startsWith(removed + "=")))
				.toArray(String[]::new))
			.properties("spring.application.name=" + name)
			.registerShutdownHook(false)
			.run(Stream.of(properties)
				.filter((property) -> property.contains("="))
				.map((property) -> "--" + property)
				.toArray(String[]::new));
		this.closers.push(context::close);
		return context;
	}

	Instance launch(String... properties) {
		Instance instance = new Instance(List.of(),
				Stream.concat(this.common.stream(), Stream.of(properties)).toList());
		this.closers.push(instance::close);
		return instance;
	}

	/**
	 * Launch a process on a host of a LAN.
	 */
	Instance launch(Lan lan, int host, String... properties) {
		return launchOpen(lan, host,
				Stream.concat(Stream.of("macula.gossip.secret=hush"), Stream.of(properties)).toArray(String[]::new));
	}

	/**
	 * Launch a process without a key on a host of a LAN.
	 */
	Instance launchOpen(Lan lan, int host, String... properties) {
		Instance instance = new Instance(lan.command(host), List.of(properties));
		this.closers.push(instance::close);
		return instance;
	}

	int epmdPort() {
		return this.epmdPort;
	}

	static NodeName name(ApplicationContext context) {
		return context.getBean(GossipClusterService.class).getNodeName();
	}

	static double count(ApplicationContext context, String channel, String result) {
		return context.getBean(MeterRegistry.class)
			.get("macula.gossip.broadcasts")
			.tags("channel", channel, "result", result)
			.functionCounter()
			.count();
	}

	@Override
	public void close() {
		this.closers.forEach(Runnable::run);
	}

}
