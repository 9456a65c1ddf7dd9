package io.macula.gossip.testing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The checkout that the tests run in.
 */
public final class Project {

	/**
	 * The top directory, found from the directory of any module.
	 */
	public static final Path ROOT = Stream.iterate(Path.of("").toAbsolutePath(), Path::getParent)
		.filter((directory) -> Files.isDirectory(directory.resolve("macula-gossip-autoconfigure")))
		.findFirst()
		.orElseThrow();

	private Project() {
	}

}
