package io.macula.gossip.benchmarks.comparison;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The jars of one module of this build: its own jar and its dependencies.
 *
 * @param jars the jars
 */
record ClassPath(List<Path> jars) {

	private static final Path HOME = home();

	/**
	 * Return the jars in a module's target directory.
	 * @param module the module's folder
	 * @return its class path
	 * @throws IllegalStateException if it was not built
	 */
	static ClassPath of(String module) {
		Path target = HOME.resolve(module).resolve("target");
		try (Stream<Path> own = Files.list(target); Stream<Path> others = Files.list(target.resolve("lib"))) {
			List<Path> jars = Stream.concat(own, others)
				.filter((path) -> path.toString().endsWith(".jar"))
				.sorted()
				.toList();
			return new ClassPath(jars);
		}
		catch (IOException ex) {
			throw new IllegalStateException("not built: mvn package -f benchmarks/comparison", ex);
		}
	}

	private static Path home() {
		try {
			Path code = Path.of(ClassPath.class.getProtectionDomain().getCodeSource().getLocation().toURI());
			return code.getParent().getParent().getParent();
		}
		catch (URISyntaxException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Return a copy without some jars.
	 * @param excluded selects the jars to omit, by file name
	 */
	ClassPath without(Predicate<String> excluded) {
		return new ClassPath(this.jars.stream().filter((jar) -> !excluded.test(jar.getFileName().toString())).toList());
	}

	/**
	 * Return a copy with the starter of the baseline, which {@code .ci/baseline} builds.
	 */
	ClassPath withBaseline() {
		Path scripts = HOME.resolve("../../.ci").normalize();
		try (Stream<String> releases = Files.lines(scripts.resolve("releases"))) {
			String[] baseline = releases.filter((line) -> !line.startsWith("#")).findFirst().orElseThrow().split(" +");
			Path checkout = scripts.resolve("cache/release-" + baseline[0]).toRealPath();
			return new ClassPath(this.jars.stream()
				.map((jar) -> name(jar).startsWith("macula-gossip")
						? checkout.resolve("%1$s/target/%1$s-%2$s.jar".formatted(name(jar), baseline[1])) : jar)
				.toList());
		}
		catch (IOException ex) {
			throw new IllegalStateException("The baseline is not built: run .ci/baseline", ex);
		}
	}

	/**
	 * Return the name of an artifact, without its version.
	 */
	static String name(Path jar) {
		return jar.getFileName().toString().replaceFirst("-\\d.*", "");
	}

	/**
	 * Return the version in the file name of an artifact.
	 */
	String version(String artifact) {
		return this.jars.stream()
			.filter((jar) -> name(jar).equals(artifact))
			.map((jar) -> jar.getFileName().toString().substring(artifact.length() + 1).replaceFirst("\\.jar$", ""))
			.findFirst()
			.orElseThrow(() -> new IllegalStateException(artifact + " is not among " + this.jars));
	}

	@Override
	public String toString() {
		return this.jars.stream().map(Path::toString).collect(Collectors.joining(":"));
	}

}
