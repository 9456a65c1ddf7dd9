package io.macula.gossip.integration;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.testing.ChildProcess;
import org.awaitility.Awaitility;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A process that runs {@link InstanceApplication}.
 */
final class Instance extends ChildProcess {

	Instance(List<String> prefix, List<String> properties) {
		super(command(prefix, properties));
	}

	private static List<String> command(List<String> prefix, List<String> properties) {
		List<String> command = new ArrayList<>(prefix);
		command.addAll(ChildProcess.java("-XX:+UseSerialGC", "-Xmx128m", "-Dhazelcast.phone.home.enabled=false",
				InstanceApplication.class.getName(), "--spring.application.name=orders"));
		try {
			command.set(command.indexOf("-cp") + 1, Path.of("target", "classes") + File.pathSeparator
					+ Files.readString(Path.of("target", "runtime-classpath.txt")));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		properties.forEach((property) -> command.add("--" + property));
		return command;
	}

	/**
	 * Wait until it has started, and return its node name.
	 */
	String name() {
		Awaitility.await()
			.atMost(Duration.ofMinutes(2))
			.untilAsserted(() -> assertThat(printed("started")).as(this::toString).isNotEmpty());
		return printed("started").get(0);
	}

	/**
	 * Send a command and return the response.
	 */
	String ask(String command) throws InterruptedException {
		name();
		writeLine(command);
		return awaitLine((line) -> line.startsWith("> = ")).substring("> = ".length());
	}

	void awaitAnswer(String command, Object expected) {
		name();
		Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.untilAsserted(() -> assertThat(ask(command)).as(this::toString).isEqualTo(expected.toString()));
	}

	/**
	 * Return the rest of each line of a kind.
	 */
	List<String> printed(String kind) {
		String prefix = "> " + kind + " ";
		return lines().stream()
			.filter((line) -> line.startsWith(prefix))
			.map((line) -> line.substring(prefix.length()))
			.toList();
	}

}
