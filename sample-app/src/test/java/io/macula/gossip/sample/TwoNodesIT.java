package io.macula.gossip.sample;

import java.nio.file.Path;
import java.time.Duration;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.ImageFromDockerfile;
import org.testcontainers.lifecycle.Startables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

/**
 * Runs the packaged application twice on a Docker network.
 */
class TwoNodesIT {

	@BeforeAll
	static void requireDocker() {
		assumeThat("true".equals(System.getenv("CI")) || DockerClientFactory.instance().isDockerAvailable())
			.as("Install and start Docker to run this test")
			.isTrue();
	}

	@Test
	void twoContainersShouldFindEachOther() {
		try (Network network = Network.newNetwork();
				GenericContainer<?> first = node(network, "first");
				GenericContainer<?> second = node(network, "second")) {
			Startables.deepStart(first, second).join();
			await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
				assertThat(first.getLogs()).containsPattern("second-\\S+ is up");
				assertThat(second.getLogs()).containsPattern("first-\\S+ is up");
			});
		}
	}

	private GenericContainer<?> node(Network network, String name) {
		ImageFromDockerfile image = new ImageFromDockerfile().withDockerfile(Path.of("Dockerfile").toAbsolutePath())
			.withBuildArg("BASE_IMAGE",
					System.getenv().getOrDefault("GOSSIP_TEST_BASE_IMAGE", "eclipse-temurin:17-jre"));
		return new GenericContainer<>(image).withNetwork(network)
			.withEnv("SPRING_APPLICATION_NAME", name)
			.withEnv("MACULA_GOSSIP_SECRET", "a long random text")
			.waitingFor(Wait.forLogMessage(".*Started SampleApplication.*", 1))
			.withStartupTimeout(Duration.ofMinutes(2));
	}

}
