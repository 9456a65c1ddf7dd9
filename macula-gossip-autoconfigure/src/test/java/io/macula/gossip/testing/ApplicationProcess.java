package io.macula.gossip.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

import org.awaitility.Awaitility;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application in a process of its own. It reads commands from its standard input, and
 * prints reports as {@code > kind text}.
 */
public class ApplicationProcess extends ChildProcess {

	public ApplicationProcess(List<String> command) {
		super(command);
	}

	/**
	 * Return the command of a JVM that has this module's main classes and runtime
	 * dependencies, but no test library.
	 * @param arguments options, the main class, and its arguments
	 * @return the command
	 */
	public static List<String> javaWithoutTestLibraries(String... arguments) {
		try {
			return javaWith(Path.of("target", "classes") + File.pathSeparator
					+ Files.readString(Path.of("target", "runtime-classpath.txt")), arguments);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Return the command of a JVM with another class path.
	 * @param classPath the class path
	 * @param arguments options, the main class, and its arguments
	 * @return the command
	 */
	public static List<String> javaWith(String classPath, String... arguments) {
		List<String> command = java(arguments);
		command.set(command.indexOf("-cp") + 1, classPath);
		return command;
	}

	/**
	 * Wait until the application has started.
	 * @return its node name
	 */
	public final String name() {
		Awaitility.await()
			.pollDelay(Duration.ZERO)
			.atMost(Duration.ofMinutes(2))
			.untilAsserted(() -> assertThat(printed("started")).as(this::log).isNotEmpty());
		return printed("started").get(0).split(" ")[0];
	}

	/**
	 * Send a command.
	 * @param command the command
	 * @return the response
	 */
	public final String ask(String command) throws InterruptedException {
		name();
		writeLine(command);
		return awaitLine((line) -> line.startsWith("> = ")).substring("> = ".length());
	}

	/**
	 * Return the text of each report of one kind.
	 * @param kind the report's first word
	 * @return the texts, in order
	 */
	public final List<String> printed(String kind) {
		String prefix = "> " + kind + " ";
		return lines().stream()
			.filter((line) -> line.startsWith(prefix))
			.map((line) -> line.substring(prefix.length()))
			.toList();
	}

	/**
	 * Return the output without the reports.
	 * @return the log
	 */
	public final String log() {
		return lines().stream().filter((line) -> !line.startsWith("> ")).collect(Collectors.joining("\n"));
	}

}
