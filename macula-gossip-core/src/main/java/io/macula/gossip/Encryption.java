package io.macula.gossip;

/**
 * Whether links are encrypted with a key that is derived from the secret or cookie. A
 * {@link LinkTls TLS configuration} takes precedence.
 * <p>
 * A node states in its signed response to a challenge that it encrypts, so an attacker
 * cannot make two such nodes link in clear. {@code ConnectTo.ANNOUNCED} gives up that
 * guarantee, unless encryption is required. At start-up, a node tries a TLS handshake
 * with itself, which fails if a policy disables Ed25519 or TLS 1.3, or the JDK's
 * providers are missing. A custom runtime image of JDK 17 or 21 needs the module
 * {@code jdk.crypto.ec}.
 */
public enum Encryption {

	/**
	 * Encrypt links with the nodes that can, and link with the others in clear. If this
	 * JVM cannot encrypt, link with no JVM node.
	 */
	PREFERRED,

	/**
	 * Refuse nodes that cannot encrypt, such as Erlang nodes.
	 */
	REQUIRED,

	/**
	 * Link in clear.
	 */
	OFF

}
