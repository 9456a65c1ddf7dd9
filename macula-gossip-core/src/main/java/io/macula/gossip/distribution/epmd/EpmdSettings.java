package io.macula.gossip.distribution.epmd;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;

import io.macula.gossip.net.ListeningScope;

/**
 * Settings for keeping a node registered with its host's EPMD. Immutable.
 *
 * @param port the EPMD port on this host
 * @param embedded whether this process may start an embedded EPMD if none responds
 * @param bindAddresses the addresses on which the embedded EPMD listens, or empty for
 * all. As with epmd's {@code ERL_EPMD_ADDRESS}, 127.0.0.1 is always included
 * @param scope decides which connections to these addresses are accepted
 * @param limits the limits on the embedded EPMD's clients
 * @param connectTimeout the connect timeout, from 1 ms to an hour
 * @param readTimeout the timeout for a complete response, from 1 ms to an hour
 */
public record EpmdSettings(int port, boolean embedded, List<InetAddress> bindAddresses, ListeningScope scope,
		EpmdLimits limits, Duration connectTimeout, Duration readTimeout) {

	/**
	 * Create settings.
	 * @throws IllegalArgumentException if a value is outside its range
	 */
	public EpmdSettings {
		bindAddresses = List.copyOf(bindAddresses);
		checkTimeout("Connect timeout", connectTimeout);
		checkTimeout("Read timeout", readTimeout);
	}

	/**
	 * Return default settings: listen on all addresses as epmd does, with a 2 s connect
	 * timeout and a 3 s read timeout. The timeouts allow for EPMD competing with the
	 * other processes on its host, which may all be starting.
	 * @param port the EPMD port on this host
	 * @param embedded whether this process may start an embedded EPMD if none responds
	 * @param scope decides which connections the embedded EPMD accepts
	 * @return the settings
	 */
	public static EpmdSettings of(int port, boolean embedded, ListeningScope scope) {
		return new EpmdSettings(port, embedded, List.of(), scope, EpmdLimits.defaults(), Duration.ofSeconds(2),
				Duration.ofSeconds(3));
	}

	static Duration checkTimeout(String name, Duration timeout) {
		if (timeout.compareTo(Duration.ofMillis(1)) < 0 || timeout.compareTo(Duration.ofHours(1)) > 0) {
			throw new IllegalArgumentException(
					"%s %s for EPMD is out of range: use a duration from 1 ms to 1 h".formatted(name, timeout));
		}
		return timeout;
	}

}
