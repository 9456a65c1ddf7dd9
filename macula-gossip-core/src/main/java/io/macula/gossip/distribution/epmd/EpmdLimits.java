package io.macula.gossip.distribution.epmd;

import java.time.Duration;

/**
 * Limits on the embedded EPMD's clients, which bound the cost of a hostile one.
 *
 * @param connections the maximum number of connections that have not registered a node, 1
 * to 65536. Beyond it, the oldest one is closed. A higher value allows more concurrent
 * requests, and each connection costs a file descriptor and half a kilobyte
 * @param registrations the maximum number of registered nodes, 1 to 65536. Further
 * registrations are refused. Each costs a file descriptor
 * @param requestTimeout the maximum time from accepting a connection until its response
 * is sent, from 1 ms to an hour. A longer timeout tolerates slow networks, but lets
 * hostile clients hold connections longer
 */
public record EpmdLimits(int connections, int registrations, Duration requestTimeout) {

	/**
	 * Create limits.
	 * @throws IllegalArgumentException if a value is outside its range
	 */
	public EpmdLimits {
		check("connections", connections);
		check("registrations", registrations);
		EpmdSettings.checkTimeout("Request timeout", requestTimeout);
	}

	/**
	 * Return limits for a host with up to a thousand nodes: 256 connections, 1024
	 * registrations, 10 s.
	 * @return the limits
	 */
	public static EpmdLimits defaults() {
		return new EpmdLimits(256, 1024, Duration.ofSeconds(10));
	}

	private static void check(String name, int value) {
		if (value < 1 || value > 65536) {
			throw new IllegalArgumentException(
					"Invalid limit of %d EPMD %s: use a value from 1 to 65536".formatted(value, name));
		}
	}

}
