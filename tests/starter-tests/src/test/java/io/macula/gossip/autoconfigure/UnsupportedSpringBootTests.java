package io.macula.gossip.autoconfigure;

import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.testing.ChildProcess;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the start-up failure on Spring Boot 3.4, which is too old. The build copies that
 * version's jars to {@code target/old-boot}.
 */
class UnsupportedSpringBootTests {

	@Test
	void whenSpringBootIsTooOldShouldReportTheVersionNeeded() throws Exception {
		Path jars = Path.of("target", "old-boot").toAbsolutePath();
		assertThat(jars)
			.as("Maven has copied the Spring Boot 3.4 jars to target/old-boot (process-test-resources phase)")
			.isNotEmptyDirectory();
		String classPath = String.join(File.pathSeparator, location(GossipAutoConfiguration.class),
				location(GossipClusterService.class), location(Application.class), jars + File.separator + "*");
		ChildProcess.Result result = ChildProcess
			.run(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp", classPath,
					Application.class.getName()));
		assertThat(result.status()).isNotZero();
		assertThat(result.output()).contains("APPLICATION FAILED TO START")
			.contains(
					"macula-gossip-spring-boot-starter needs Spring Boot 3.5 or later, and this application runs on 3.4.")
			.doesNotContain("ClassNotFoundException", "NoClassDefFoundError");
	}

	private static String location(Class<?> type) throws URISyntaxException {
		return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
	}

	/**
	 * The application that runs on the old Spring Boot version.
	 */
	@EnableAutoConfiguration
	@Configuration(proxyBeanMethods = false)
	public static class Application {

		/**
		 * Start the application.
		 * @param arguments the command-line arguments
		 */
		public static void main(String[] arguments) {
			SpringApplication.run(Application.class, arguments);
		}

	}

}
