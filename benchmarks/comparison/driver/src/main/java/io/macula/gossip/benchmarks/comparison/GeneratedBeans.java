package io.macula.gossip.benchmarks.comparison;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

/**
 * Compiled bean classes, each with an interface and 15 methods, three of them annotated.
 */
final class GeneratedBeans implements AutoCloseable {

	private final Path directory = Files.createTempDirectory("beans");

	GeneratedBeans(int count) throws IOException {
		StringBuilder source = new StringBuilder(
				"package generated; import java.lang.annotation.*; @Retention(RetentionPolicy.RUNTIME) @interface Audited {}");
		for (int i = 0; i < count; i++) {
			source.append(
					"interface Api%d { %s }".formatted(i, methods((method) -> "int m" + method + "(String text);")));
			source.append("class Bean%1$d implements Api%1$d { %2$s }".formatted(i,
					methods((method) -> ((method < 3) ? "@Audited " : "") + "public int m" + method
							+ "(String text) { return 0; }")));
		}
		Path file = Files.writeString(this.directory.resolve("Beans.java"), source);
		if (ToolProvider.getSystemJavaCompiler()
			.run(null, null, null, file.toString(), "-d", this.directory.toString()) != 0) {
			throw new IllegalStateException("Failed to compile " + file);
		}
	}

	private static String methods(IntFunction<String> method) {
		return IntStream.range(0, 15).mapToObj(method).collect(Collectors.joining(" "));
	}

	JavaProgram addTo(JavaProgram program) {
		return new JavaProgram(
				() -> new ClassPath(
						Stream.concat(Stream.of(this.directory), program.classPath().get().jars().stream()).toList()),
				program.mainClass(), program.jvmOptions(), program.options());
	}

	@Override
	public void close() throws IOException {
		try (Stream<Path> files = Files.walk(this.directory)) {
			files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
		}
	}

}
