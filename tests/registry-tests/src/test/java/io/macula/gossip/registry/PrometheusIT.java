package io.macula.gossip.registry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import com.jayway.jsonpath.JsonPath;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.LoopbackApplications;
import io.macula.gossip.testing.Need;
import io.macula.gossip.testing.Project;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the configuration and the alert in {@code docs/prometheus.md} with a real
 * Prometheus server.
 */
@Requires(PrometheusIT.Installed.class)
class PrometheusIT {

	private final int port = Loopback.freePort();

	private final LoopbackApplications instances = new LoopbackApplications();

	@AfterEach
	void close() {
		this.instances.close();
	}

	@Test
	void prometheusShouldScrapeOnlyRunningInstances(@TempDir Path directory) throws IOException {
		ApplicationContext first = start("macula.gossip.metadata[odd.key-é]=\"x\"",
				"macula.gossip.metadata.token=hush");
		ApplicationContext second = start("macula.gossip.discovery.register=false");
		ConfigurableApplicationContext third = start("management.server.port=0", "management.server.address=127.0.0.1",
				"management.server.base-path=/manage", "management.endpoints.web.path-mapping.prometheus=scrape");
		List<String> snippets = Pattern.compile("(?s)```yaml\n(.*?)```")
			.matcher(Files.readString(Project.ROOT.resolve("docs/prometheus.md")))
			.results()
			.map((found) -> found.group(1))
			.toList();
		String configuration = snippets.get(0)
			.replace("orders-1:8080", address(first))
			.replace("billing-1:8080", address(second))
			.replace("15s", "1s");
		assertThat(configuration).doesNotContainPattern("http://(?!127)");
		Files.writeString(directory.resolve("alerts.yml"), snippets.get(1));
		try (ChildProcess prometheus = new ChildProcess(List.of("prometheus",
				"--web.listen-address=127.0.0.1:" + this.port, "--storage.tsdb.path=" + directory.resolve("data"),
				"--config.file=" + Files.writeString(directory.resolve("prometheus.yml"), configuration)))) {
			awaitTargets(3);
			assertThat(get("targets")).contains("__meta_gossip_metadata_odd_key__", "******").doesNotContain("hush");
			ConfigurableApplicationContext fourth = start("server.servlet.context-path=/shop",
					"management.endpoints.web.base-path=/ops");
			AvailabilityChangeEvent.publish(fourth, ReadinessState.REFUSING_TRAFFIC);
			awaitTargets(4);
			Awaitility.await().until(() -> !get("alerts").contains("TooFewInstances"));
			third.close();
			fourth.close();
			awaitTargets(2);
			Awaitility.await().until(() -> get("alerts").contains("TooFewInstances"));
		}
	}

	private ConfigurableApplicationContext start(String... properties) {
		return this.instances.start("orders", Application.class, properties);
	}

	private static String address(ApplicationContext context) {
		return "127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");
	}

	private void awaitTargets(int count) {
		Awaitility.await()
			.atMost(Duration.ofSeconds(40))
			.ignoreExceptions()
			.untilAsserted(
					() -> assertThat(JsonPath.<List<String>>read(get("targets"), "$.data.activeTargets[*].health"))
						.hasSize(count)
						.containsOnly("up"));
	}

	private String get(String path) {
		return RestClient.create()
			.get()
			.uri("http://127.0.0.1:" + this.port + "/api/v1/" + path)
			.retrieve()
			.body(String.class);
	}

	@EnableAutoConfiguration
	static class Application {

	}

	static final class Installed implements Need {

		@Override
		public Optional<String> missing() {
			try {
				ChildProcess.run(List.of("prometheus", "--version"));
				return Optional.empty();
			}
			catch (ChildProcess.NotStartedException ex) {
				return Optional.of("Prometheus, on the PATH: apt-get install prometheus");
			}
		}

	}

}
