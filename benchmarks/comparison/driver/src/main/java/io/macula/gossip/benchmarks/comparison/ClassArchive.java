package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * Starts a Spring Boot application with a class data archive. As Spring Boot documents
 * it, the archive comes from a training run that exits when the context is refreshed. The
 * first command makes that run. Thread-safe.
 */
final class ClassArchive implements ComparedSystem.Launcher {

	private static final Duration LIMIT = Duration.ofMinutes(3);

	private final ComparedSystem.Launcher program;

	private final Path file = Path.of(System.getProperty("java.io.tmpdir"), UUID.randomUUID() + ".jsa");

	ClassArchive(ComparedSystem.Launcher program) {
		this.program = program;
		this.file.toFile().deleteOnExit();
	}

	@Override
	public synchronized List<String> command(int index, int basePort) {
		if (!Files.exists(this.file)) {
			train(this.program.adding("-XX:ArchiveClassesAtExit=" + this.file, "-Dspring.context.exit=onRefresh")
				.command(index, basePort));
		}
		// Without the second option, the JVM would ignore an archive that does not fit
		return this.program.adding("-XX:SharedArchiveFile=" + this.file, "-Xshare:on").command(index, basePort);
	}

	private void train(List<String> command) {
		try (NodeProcess training = new NodeProcess("training", command)) {
			training.command("start");
			if (training.lives(LIMIT) || !Files.exists(this.file)) {
				throw new IllegalStateException("The training run has made no archive: " + command);
			}
		}
		catch (IOException | InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
