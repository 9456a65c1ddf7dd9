package io.macula.gossip.compatibility;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.macula.gossip.testing.Need;
import io.macula.gossip.testing.Project;

/**
 * A checkout of this project that has been packaged.
 */
record Build(Path directory) {

	/**
	 * Where the scripts in {@code .ci} keep what they install.
	 */
	static final Path CACHE = Path.of(
			System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"),
			"macula-gossip");

	static final Build CURRENT = new Build(Project.ROOT);

	static final Build BASELINE = new Build(CACHE.resolve("release-de5a6ab6"));

	/**
	 * The last release that links in clear.
	 */
	static final Build UNENCRYPTED = new Build(CACHE.resolve("release-692736a2"));

	/**
	 * The oldest release whose API is compared. It has no readiness, events, eviction or
	 * leader.
	 */
	static final Build OLDER = new Build(CACHE.resolve("release-ba10d3b"));

	static final List<Build> RELEASES = List.of(BASELINE, new Build(CACHE.resolve("release-5623ee3a")), UNENCRYPTED,
			new Build(CACHE.resolve("release-2a8e999a")), OLDER);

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
	 * The packaged earlier releases.
	 */
	static final class Baseline implements Need {

		@Override
		public Optional<String> missing() {
			return RELEASES.stream().map(Build::directory).allMatch(Files::isDirectory) ? Optional.empty()
					: Optional.of("the earlier releases: run .ci/baseline");
		}

	}

}
