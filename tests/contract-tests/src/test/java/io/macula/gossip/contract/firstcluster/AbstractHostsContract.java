package io.macula.gossip.contract.firstcluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import io.macula.gossip.testing.TestCertificates;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs scenarios, each on {@link Hosts} of its own.
 */
abstract class AbstractHostsContract {

	/** The scenarios spend most of their time waiting, so they run in parallel. */
	private final ExecutorService rows = Executors.newFixedThreadPool(12);

	@TempDir
	private static Path directory;

	private static Path keyStore;

	@BeforeAll
	static void createCertificates() throws Exception {
		keyStore = TestCertificates.create(directory).store();
	}

	@AfterEach
	void close() {
		this.rows.shutdownNow();
	}

	DynamicTest row(String name, Step steps) {
		Future<?> result = this.rows.submit(() -> {
			try (Hosts hosts = new Hosts(Files.createTempDirectory(directory, "row"), keyStore)) {
				steps.run(hosts);
				System.out.println("The log of " + name + ":\n" + hosts.log());
			}
			return null;
		});
		return DynamicTest.dynamicTest(name,
				() -> assertThat(result).as("scenario '%s' passes", name).succeedsWithin(Duration.ofMinutes(5)));
	}

	interface Step {

		void run(Hosts hosts) throws Exception;

	}

}
