package io.macula.gossip.hazelcast;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

import com.hazelcast.core.HazelcastInstance;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.testing.Project;
import jakarta.servlet.http.HttpSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.session.MapSessionRepository;
import org.springframework.session.config.annotation.web.http.EnableSpringHttpSession;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the recipe for shared sessions and counters in {@code docs/hazelcast.md}.
 */
class SessionRecipeIT {

	private final HttpClient browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();

	@TempDir
	private Path directory;

	@Test
	void sessionAndCounterShouldBeSharedAndOutliveARollingRestart() throws Exception {
		try (Cluster cluster = Cluster.onLoopback()) {
			ConfigurableApplicationContext first = start(cluster);
			ConfigurableApplicationContext second = start(cluster);
			assertThat(get(first, "/log-in")).isEqualTo("ann");
			assertThat(get(second, "/user")).isEqualTo("ann");
			assertThat(get(first, "/visit")).isEqualTo("1");
			assertThat(get(second, "/visit")).isEqualTo("2");
			first.close();
			ApplicationContext third = start(cluster);
			second.close();
			assertThat(get(third, "/user")).isEqualTo("ann");
			assertThat(get(third, "/visit")).isEqualTo("3");
			assertThat(third.getBean(HazelcastInstance.class).getConfig().getMapConfig("sessions").getMaxIdleSeconds())
				.isEqualTo(1800);
			get(third, "/log-out");
			assertThat(get(third, "/user")).isEqualTo("nobody");
		}
	}

	private ConfigurableApplicationContext start(Cluster cluster) throws IOException {
		String yaml = Files.readString(Project.ROOT.resolve("docs/hazelcast.md"))
			.replaceFirst("(?s).*## Sessions and counters.*?```yaml\\R(.*?)```.*", "$1");
		Path file = Files.writeString(this.directory.resolve("hazelcast.yaml"), yaml);
		return cluster.start("orders", Application.class, "macula.gossip.hazelcast.enabled=true",
				"spring.hazelcast.config=" + file.toUri(), "spring.main.web-application-type=servlet");
	}

	private String get(ApplicationContext instance, String path) throws IOException, InterruptedException {
		URI uri = URI.create("http://127.0.0.1:" + instance.getEnvironment().getProperty("local.server.port") + path);
		return this.browser.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString()).body();
	}

	@Configuration
	@EnableSpringHttpSession
	static class SessionConfiguration {

		@Bean
		MapSessionRepository sessionRepository(HazelcastInstance hazelcast) {
			return new MapSessionRepository(hazelcast.getMap("sessions"));
		}

	}

	@EnableAutoConfiguration
	@RestController
	@Import(SessionConfiguration.class)
	static class Application {

		private final HazelcastInstance hazelcast;

		Application(HazelcastInstance hazelcast) {
			this.hazelcast = hazelcast;
		}

		@GetMapping("/log-in")
		String logIn(HttpSession session) {
			session.setAttribute("user", "ann");
			return user(session);
		}

		@GetMapping("/user")
		String user(HttpSession session) {
			return Objects.toString(session.getAttribute("user"), "nobody");
		}

		@GetMapping("/log-out")
		void logOut(HttpSession session) {
			session.invalidate();
		}

		@GetMapping("/visit")
		long visit() {
			return this.hazelcast.<String, Long>getMap("counters").merge("visits", 1L, Long::sum);
		}

	}

}
