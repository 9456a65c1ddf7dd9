package io.macula.gossip.contract.firstcluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.macula.gossip.testing.ApplicationProcess;

/**
 * A {@link HostApplication} process and its current settings. Initially, only a secret is
 * set.
 */
final class Host extends ApplicationProcess {

	private final Map<String, String> settings = new HashMap<>(Map.of("secret", "hush"));

	Host(List<String> command) {
		super(command);
	}

	/**
	 * Start or restart the application.
	 * @param changes properties to change, as {@code name=value} without the {@code
	 * macula.gossip.} prefix; {@code name=} removes the property
	 */
	void start(String... changes) throws InterruptedException {
		for (String change : changes) {
			String[] parts = change.split("=", 2);
			this.settings.put(parts[0], parts[1]);
		}
		this.settings.values().removeIf(String::isEmpty);
		ask(this.settings.entrySet()
			.stream()
			.map((setting) -> "--macula.gossip." + setting)
			.collect(Collectors.joining(" ", "start ", "")));
	}

}
