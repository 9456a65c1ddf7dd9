package io.macula.gossip.discovery;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.macula.gossip.testing.ApplicationProcess;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.LoopbackApplications;
import org.awaitility.Awaitility;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Starts real applications that form one cluster on the loopback interface.
 */
final class Applications extends LoopbackApplications {

	@Override
	public List<String> common() {
		return Stream.concat(super.common().stream(), Stream.of("server.port=0")).toList();
	}

	@Override
	protected List<String> defaults() {
		return Stream.concat(common().stream(), Stream.of("macula.gossip.drain.delay=0s")).toList();
	}

	/**
	 * Start an instance of {@code orders} in a process of its own, without waiting for
	 * it.
	 */
	ChildProcess launchOrders(String label, String... arguments) throws IOException {
		List<String> command = ApplicationProcess.javaWithoutTestLibraries("-XX:+UseSerialGC",
				OrdersApplication.class.getName(), "--spring.application.name=orders", "--server.address=127.0.0.1",
				"--label=" + label);
		common().forEach((property) -> command.add("--" + property));
		command.addAll(List.of(arguments));
		return own(new ChildProcess(command));
	}

	static int port(ConfigurableApplicationContext context) {
		return context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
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
	 * Wait until exactly the instances with the given labels respond. Each attempt sends
	 * ten calls to the {@code orders} service.
	 */
	static void awaitAnswersFrom(ConfigurableApplicationContext caller, String... labels) {
		RestClient client = caller.getBean(RestClient.Builder.class).build();
		// Wait only 10 s. With a longer wait, the test could pass merely because
		// LoadBalancer's cache expires after 35 s. Poll slowly, because each poll sends
		// ten requests.
		Awaitility.await()
			.atMost(Duration.ofSeconds(10))
			.pollInterval(Duration.ofMillis(100))
			.ignoreExceptions()
			.untilAsserted(() -> assertThat(IntStream.range(0, 10)
				.mapToObj((call) -> client.get().uri("http://orders/label").retrieve().body(String.class)))
				.containsOnly(labels));
	}

}
