package io.macula.gossip.sample;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotFoundException;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.startupcheck.OneShotStartupCheckStrategy;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.ImageFromDockerfile;
import org.testcontainers.lifecycle.Startables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Runs the packaged application twice on a Docker network.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class TwoNodesIT {

	/**
	 * Skip the test unless Docker can start the base image. A running Docker daemon may
	 * still be unable to pull or start it.
	 */
	@BeforeAll
	@Timeout(value = 10, unit = TimeUnit.MINUTES)
	static void requireDocker() throws InterruptedException {
		if (Boolean.parseBoolean(System.getenv("GOSSIP_TEST_STRICT"))) {
			return;
		}
		try {
			// Before any container exists, because each would try to pull Ryuk again
			pullIfMissing(baseImage());
			try (GenericContainer<?> probe = new GenericContainer<>(baseImage())) {
				probe.withCommand("java", "-version")
					.withStartupCheckStrategy(new OneShotStartupCheckStrategy())
					.start();
			}
		}
		catch (RuntimeException ex) {
			String reason = "Skipping tests that need Docker and the image %s: install and start Docker, and let it reach a registry"
				.formatted(baseImage());
			// Not System.out, which Maven may redirect to a file
			new PrintStream(new FileOutputStream(FileDescriptor.err), true).println(reason);
			Assumptions.abort(reason + " (" + ex + ")");
		}
	}

	/**
	 * Pull the image directly, because Testcontainers would retry a failed pull for
	 * several minutes.
	 */
	private static void pullIfMissing(String image) throws InterruptedException {
		DockerClient docker = DockerClientFactory.instance().client();
		try {
			docker.inspectImageCmd(image).exec();
		}
		catch (NotFoundException ex) {
			docker.pullImageCmd(image).start().awaitCompletion(5, TimeUnit.MINUTES);
			docker.inspectImageCmd(image).exec();
		}
	}

	private static String baseImage() {
		return System.getenv().getOrDefault("GOSSIP_TEST_BASE_IMAGE", "eclipse-temurin:17-jre");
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
			.withBuildArg("BASE_IMAGE", baseImage());
		return new GenericContainer<>(image).withNetwork(network)
			.withEnv("SPRING_APPLICATION_NAME", name)
			.withEnv("MACULA_GOSSIP_SECRET", "a long random text")
			.waitingFor(Wait.forLogMessage(".*Started SampleApplication.*", 1))
			.withStartupTimeout(Duration.ofMinutes(2));
	}

}
