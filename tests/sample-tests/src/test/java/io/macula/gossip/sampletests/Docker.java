package io.macula.gossip.sampletests;

import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.PullImageResultCallback;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import io.macula.gossip.testing.Need;
import io.macula.gossip.testing.Project;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.images.builder.ImageFromDockerfile;

/**
 * Provides the Docker client and the sample application's image. The image is built once
 * from the sample's Dockerfile. The environment variable {@code GOSSIP_TEST_BASE_IMAGE}
 * overrides the base image, which is pulled only if it is not available locally.
 */
public final class Docker {

	private static final String BASE_IMAGE = System.getenv()
		.getOrDefault("GOSSIP_TEST_BASE_IMAGE", "eclipse-temurin:17-jre");

	private static final ImageFromDockerfile image = new ImageFromDockerfile()
		.withDockerfile(Project.ROOT.resolve("sample-app/Dockerfile"))
		.withBuildArg("BASE_IMAGE", BASE_IMAGE);

	private static final int PULL_MINUTES = 5;

	private static boolean shutdownHookAdded;

	private Docker() {
	}

	public static synchronized Future<String> image() {
		if (!shutdownHookAdded) {
			shutdownHookAdded = true;
			Runtime.getRuntime().addShutdownHook(new Thread(Docker::removeImage));
		}
		return image;
	}

	public static DockerClient client() {
		return DockerClientFactory.instance().client();
	}

	/**
	 * Remove the image, which Testcontainers leaves behind when Ryuk is disabled.
	 */
	private static void removeImage() {
		try {
			client().removeImageCmd(image.getDockerImageName()).withForce(true).exec();
		}
		catch (NotFoundException ex) {
			// The image was never built, or has already been removed
		}
	}

	/**
	 * Requires a running Docker daemon and the base image.
	 */
	public static final class Available implements Need {

		@Override
		public Optional<String> missing() throws InterruptedException {
			if (!DockerClientFactory.instance().isDockerAvailable()) {
				return Optional.of("Docker: apt-get install docker.io, and see that it runs");
			}
			try {
				client().inspectImageCmd(BASE_IMAGE).exec();
				return Optional.empty();
			}
			catch (NotFoundException ex) {
				return pull();
			}
		}

		private static Optional<String> pull() throws InterruptedException {
			String problem = "it takes too long";
			try {
				if (client().pullImageCmd(BASE_IMAGE)
					.exec(new PullImageResultCallback())
					.awaitCompletion(PULL_MINUTES, TimeUnit.MINUTES)) {
					client().inspectImageCmd(BASE_IMAGE).exec();
					return Optional.empty();
				}
			}
			catch (DockerException ex) {
				problem = String.valueOf(ex.getMessage());
			}
			return Optional.of(BASE_IMAGE + ", which Docker cannot pull (" + problem.strip()
					+ "): name an image that is here with GOSSIP_TEST_BASE_IMAGE, such as one of .ci/base-image");
		}

	}

}
