package io.macula.gossip.integration;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.testing.ApplicationProcess;
import org.awaitility.Awaitility;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A process that runs {@link InstanceApplication}.
 */
final class Instance extends ApplicationProcess {

	Instance(List<String> prefix, List<String> properties) {
		super(command(prefix, properties));
	}

	private static List<String> command(List<String> prefix, List<String> properties) {
		List<String> command = new ArrayList<>(prefix);
		command.addAll(javaWithoutTestLibraries("-XX:+UseSerialGC", "-Xmx128m", "-Dhazelcast.phone.home.enabled=false",
				InstanceApplication.class.getName(), "--spring.application.name=orders"));
		properties.forEach((property) -> command.add("--" + property));
		return command;
	}

	void awaitAnswer(String command, Object expected) {
		name();
		Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.untilAsserted(() -> assertThat(ask(command)).as(this::toString).isEqualTo(expected.toString()));
	}

}
