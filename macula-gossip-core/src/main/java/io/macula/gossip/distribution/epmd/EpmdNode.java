package io.macula.gossip.distribution.epmd;

/**
 * A node's entry in EPMD, as sent in a registration and returned by a look-up (ERTS
 * User's Guide, "Distribution Protocol", sections "Register a Node in EPMD" and "Get the
 * Distribution Port of a Node"). Immutable.
 *
 * @param name the part of the node name before the {@code @}: 1 to 255 characters, with
 * no control character, space or {@code @}
 * @param port the TCP port on which the node accepts links, 1 to 65535
 * @param hidden whether the node registers as a hidden node; a BEAM node never does, and
 * declares that only in the handshake
 * @param lowestVersion the lowest supported distribution version, 0 to
 * {@code highestVersion}
 * @param highestVersion the highest supported distribution version, at most 65535; below
 * 6, the node only gets creations from 1 to 3
 */
public record EpmdNode(String name, int port, boolean hidden, int lowestVersion, int highestVersion) {

	/**
	 * The distribution version used by OTP 25 and later, and by this library.
	 */
	public static final int DISTRIBUTION_VERSION = 6;

	/**
	 * Create an entry.
	 * @throws IllegalArgumentException if a value is outside its range
	 */
	public EpmdNode {
		if (!EpmdProtocol.isName(name)) {
			throw new IllegalArgumentException(
					"Cannot register '%s' with EPMD: use the part of the node name before the '@', 1 to %d characters without spaces"
						.formatted(name, EpmdProtocol.MAX_NAME_LENGTH));
		}
		if (port < 1 || port > 65535) {
			throw new IllegalArgumentException(
					"Port %d of '%s' is not a valid TCP port: use a port from 1 to 65535".formatted(port, name));
		}
		if (lowestVersion < 0 || highestVersion > 65535 || lowestVersion > highestVersion) {
			throw new IllegalArgumentException("Versions %d to %d of '%s' are not a valid range within 0 to 65535"
				.formatted(lowestVersion, highestVersion, name));
		}
	}

	/**
	 * Create an entry for a node that supports version {@value #DISTRIBUTION_VERSION}.
	 * @param name the part of the node name before the {@code @}
	 * @param port the TCP port on which the node accepts links, 1 to 65535
	 * @param hidden whether the node registers as a hidden node
	 * @throws IllegalArgumentException if a value is out of range
	 */
	public EpmdNode(String name, int port, boolean hidden) {
		this(name, port, hidden, DISTRIBUTION_VERSION, DISTRIBUTION_VERSION);
	}

}
