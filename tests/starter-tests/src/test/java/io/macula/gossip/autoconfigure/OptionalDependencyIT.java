package io.macula.gossip.autoconfigure;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.testing.Loopback;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which beans exist when parts of Actuator are missing. The tests remove jars from
 * the class path and then start an application.
 */
@Tag("slow")
class OptionalDependencyIT {

	@Test
	void whenAllActuatorModulesArePresentShouldCreateEndpointHealthAndMetrics() throws Exception {
		assertThat(beansWithout()).contains("running", "gossipEndpoint", "gossipHealthContributor", "gossipMetrics");
	}

	@Test
	void whenActuatorIsMissingShouldStillRunService() throws Exception {
		assertThat(beansWithout("spring-boot-actuator", "spring-boot-health", "spring-boot-micrometer-metrics",
				"micrometer-core"))
			.containsExactly("running");
	}

	@Test
	void whenHealthModuleIsMissingShouldCreateEndpointAndMetrics() throws Exception {
		assertThat(beansWithout("spring-boot-health")).containsExactlyInAnyOrder("running", "gossipEndpoint",
				"gossipMetrics");
	}

	@Test
	void whenMetricsModuleIsMissingShouldCreateEndpointAndHealth() throws Exception {
		assertThat(beansWithout("spring-boot-micrometer-metrics")).containsExactlyInAnyOrder("running",
				"gossipEndpoint", "gossipHealthContributor");
	}

	private static List<String> beansWithout(String... jars) throws Exception {
		List<URL> classPath = new ArrayList<>();
		for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
			String file = Path.of(entry).getFileName().toString();
			if (Arrays.stream(jars).noneMatch(file::startsWith)) {
				classPath.add(Path.of(entry).toUri().toURL());
			}
		}
		ClassLoader before = Thread.currentThread().getContextClassLoader();
		try (URLClassLoader loader = new URLClassLoader(classPath.toArray(URL[]::new),
				ClassLoader.getPlatformClassLoader())) {
			Thread.currentThread().setContextClassLoader(loader);
			Object beans = loader.loadClass(Application.class.getName())
				.getMethod("start", int.class)
				.invoke(null, Loopback.freePort());
			return List.of(((String) beans).split(","));
		}
		finally {
			Thread.currentThread().setContextClassLoader(before);
		}
	}

	/**
	 * The application under test. Each test loads it in a new class loader.
	 */
	@EnableAutoConfiguration
	@Configuration(proxyBeanMethods = false)
	public static class Application {

		/**
		 * Start and stop the application.
		 * @param port the UDP port
		 * @return a comma-separated list of the starter's Actuator beans, preceded by
		 * {@code running} if the service was running
		 * @throws IOException declared, but not thrown in practice
		 */
		public static String start(int port) throws IOException {
			SpringApplication application = new SpringApplication(Application.class);
			application.setWebApplicationType(WebApplicationType.NONE);
			try (ConfigurableApplicationContext context = application.run("--macula.gossip.interfaces=127.0.0.1",
					"--macula.gossip.port=" + port, "--macula.gossip.connection-mode=heartbeat",
					"--management.endpoints.jmx.exposure.include=*", "--spring.jmx.enabled=true")) {
				List<String> found = new ArrayList<>();
				if (context.getBean(GossipClusterService.class).isRunning()) {
					found.add("running");
				}
				Stream.of("gossipEndpoint", "gossipHealthContributor", "gossipMetrics")
					.filter(context::containsBean)
					.forEach(found::add);
				return String.join(",", found);
			}
		}

	}

}
