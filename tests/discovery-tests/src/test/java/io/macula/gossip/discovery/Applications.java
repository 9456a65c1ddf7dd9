package io.macula.gossip.discovery;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.macula.gossip.testing.ApplicationProcess;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Real applications in one cluster on the loopback interface.
 */
final class Applications implements AutoCloseable {

	private final int epmdPort = Loopback.freePort();

	private final List<String> common = List.of("server.port=0", "macula.gossip.auto-startup=true",
			"macula.gossip.secret=a long random text", "macula.gossip.interfaces=127.0.0.1", "macula.gossip.ttl=0",
			"macula.gossip.port=" + Loopback.freePort(), "macula.gossip.distribution.epmd-port=" + this.epmdPort);

	private final Deque<Runnable> closers = new ArrayDeque<>();

	/**
	 * Start an application in this JVM.
	 */
	ConfigurableApplicationContext start(String name, Class<?> source, String... properties) {
		ConfigurableApplicationContext context = new SpringApplicationBuilder(source)
			.properties(this.common.toArray(String[]::new))
			.properties("spring.application.name=" + name, "macula.gossip.drain.delay=0s")
			.registerShutdownHook(false)
			.run(Stream.of(properties).map((property) -> "--" + property).toArray(String[]::new));
		this.closers.push(context::close);
		return context;
	}

	/**
	 * Start an instance of {@code orders} in a process of its own, without waiting for
	 * it.
	 */
	ChildProcess launchOrders(String label, String... arguments) throws IOException {
		List<String> command = ApplicationProcess.javaWithoutTestLibraries("-XX:+UseSerialGC",
				OrdersApplication.class.getName(), "--spring.application.name=orders", "--server.address=127.0.0.1",
				"--label=" + label);
		this.common.forEach((property) -> command.add("--" + property));
		command.addAll(List.of(arguments));
		ChildProcess process = new ChildProcess(command);
		this.closers.push(process::close);
		return process;
	}

	int epmdPort() {
		return this.epmdPort;
	}

	static int port(ConfigurableApplicationContext context) {
		return context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
	}

	List<String> common() {
		return this.common;
	}

	/**
	 * Send a GET request, and return the status and the body.
	 */
	static String get(int port, String path, String... headers) {
		return RestClient.create("http://127.0.0.1:" + port).get().uri(path).headers((all) -> {
			for (int i = 0; i < headers.length; i += 2) {
				all.add(headers[i], headers[i + 1]);
			}
		}).exchange((request, response) -> response.getStatusCode().value() + " " + response.bodyTo(String.class));
	}

	static int post(ConfigurableApplicationContext server, String path, String json) {
		return RestClient.create("http://127.0.0.1:" + port(server))
			.post()
			.uri(path)
			.contentType(MediaType.APPLICATION_JSON)
			.body(json)
			.exchange((request, response) -> response.getStatusCode().value());
	}

	/**
	 * Wait until ten calls to {@code orders} are answered by exactly these instances.
	 */
	static void awaitAnswersFrom(ConfigurableApplicationContext caller, String... labels) {
		RestClient client = caller.getBean(RestClient.Builder.class).build();
		Awaitility.await()
			.ignoreExceptions()
			.untilAsserted(() -> assertThat(IntStream.range(0, 10)
				.mapToObj((call) -> client.get().uri("http://orders/label").retrieve().body(String.class)))
				.containsOnly(labels));
	}

	@Override
	public void close() {
		this.closers.forEach(Runnable::run);
	}

}
