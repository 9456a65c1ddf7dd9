package io.macula.gossip.compatibility;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.macula.gossip.testing.Need;
import io.macula.gossip.testing.Project;

import static org.assertj.core.api.Assertions.contentOf;

/**
 * A checkout of this project that has been packaged.
 */
record Build(Path directory, String springBoot, boolean encrypts) {

	/**
	 * The directory in which the {@code .ci} scripts install tools and earlier releases;
	 * see {@code .ci/paths}.
	 */
	static final Path CACHE = Project.ROOT.resolve(".ci/cache");

	static final Build CURRENT = new Build(Project.ROOT, "4.2", true);

	/**
	 * The releases in {@code .ci/releases}, newest first.
	 */
	static final List<Build> RELEASES = contentOf(Project.ROOT.resolve(".ci/releases").toFile(), StandardCharsets.UTF_8)
		.lines()
		.filter((line) -> !line.isBlank() && !line.startsWith("#"))
		.map((line) -> line.split("\\s+"))
		.map((row) -> new Build(CACHE.resolve("release-" + row[0]), row[2], row[3].equals("encrypted")))
		.toList();

	static final Build BASELINE = RELEASES.get(0);

	/**
	 * The oldest release that the compatibility tests use. That release does not support
	 * readiness, cluster events, cache eviction or leader election.
	 */
	static final Build OLDER = RELEASES.get(RELEASES.size() - 1);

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

	/**
	 * A test precondition: {@code .ci/baseline} must have built the earlier releases.
	 */
	static final class Baseline implements Need {

		@Override
		public Optional<String> missing() {
			return RELEASES.stream().map(Build::directory).allMatch(Files::isDirectory) ? Optional.empty()
					: Optional.of("the earlier releases: run .ci/baseline");
		}

	}

}
