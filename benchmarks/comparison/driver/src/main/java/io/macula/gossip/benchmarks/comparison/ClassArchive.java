package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * Starts a Spring Boot application with a class data archive. The first command makes the
 * training run. Thread-safe.
 */
final class ClassArchive implements ComparedSystem.Launcher {

	private static final Duration LIMIT = Duration.ofMinutes(3);

	private final ComparedSystem.Launcher program;

	private final Path file = Path.of(System.getProperty("java.io.tmpdir"), UUID.randomUUID() + ".jsa");

	private final boolean linked;

	/**
	 * Train as Spring Boot documents it, with a run that exits when the context is
	 * refreshed.
	 */
	ClassArchive(ComparedSystem.Launcher program) {
		this(program, false);
	}

	private ClassArchive(ComparedSystem.Launcher program, boolean linked) {
		this.program = program;
		this.linked = linked;
		this.file.toFile().deleteOnExit();
	}

	/**
	 * Train with a run that links with a second node, sees it leave, and stops.
	 */
	static ClassArchive trainedWithALink(ComparedSystem.Launcher program) {
		return new ClassArchive(program, true);
	}

	@Override
	public synchronized List<String> command(int index, int basePort) {
		if (!Files.exists(this.file)) {
			train(index, basePort);
		}
		// Without the second option, the JVM would ignore an archive that does not fit
		return this.program.adding("-XX:SharedArchiveFile=" + this.file, "-Xshare:on").command(index, basePort);
	}

	private void train(int index, int basePort) {
		List<String> command = this.program
			.adding("-XX:ArchiveClassesAtExit=" + this.file,
					"-Dspring.context.exit=" + (this.linked ? "never" : "onRefresh"))
			.command(index, basePort);
		try (NodeProcess training = new NodeProcess("training", command)) {
			training.command("start");
			if (this.linked) {
				linkAndStop(training, index + 1, basePort);
			}
			if (training.lives(LIMIT) || !Files.exists(this.file)) {
				throw new IllegalStateException("The training run has made no archive: " + command);
			}
		}
		catch (IOException | InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void linkAndStop(NodeProcess training, int index, int basePort) throws IOException, InterruptedException {
		training.require("started");
		try (NodeProcess other = new NodeProcess("n" + index, this.program.command(index, basePort))) {
			other.command("start");
			other.require("started");
			training.require("up " + other.name());
			other.command("stop");
			training.require("down " + other.name());
		}
		training.command("stop");
		training.require("stopped");
		training.finish();
	}

}
