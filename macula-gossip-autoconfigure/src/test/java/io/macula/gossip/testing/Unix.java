package io.macula.gossip.testing;

import java.util.Optional;

import org.junit.jupiter.api.condition.OS;

/**
 * Signals, bash and file descriptor counts, which Windows lacks.
 */
public final class Unix implements Need {

	@Override
	public Optional<String> missing() {
		return OS.WINDOWS.isCurrentOs() ? Optional.of("signals and bash, as on Linux or macOS") : Optional.empty();
	}

}
