package io.macula.gossip.compatibility;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import io.macula.gossip.testing.Baseline;
import io.macula.gossip.testing.Project;

/**
 * A checkout of this project that has been packaged.
 */
record Build(Path directory) {

	static final Build CURRENT = new Build(Project.ROOT);

	static final Build BASELINE = new Build(Baseline.DIRECTORY);

	Path jar(String module) {
		try (Stream<Path> files = Files.list(this.directory.resolve(module).resolve("target"))) {
			return files.filter((file) -> file.getFileName().toString().matches(module + "-[\\d.]+(-SNAPSHOT)?\\.jar"))
				.findFirst()
				.orElseThrow();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
