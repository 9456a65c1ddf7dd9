package io.macula.gossip;

/**
 * Whether links are encrypted with a key that is derived from the secret or cookie. A
 * {@link LinkTls TLS configuration} takes precedence.
 */
public enum Encryption {

	/**
	 * Encrypt links with the nodes that can, and link with the others in clear.
	 */
	PREFERRED,

	/**
	 * Refuse nodes that cannot encrypt, such as Erlang nodes and earlier releases.
	 */
	REQUIRED,

	/**
	 * Link in clear.
	 */
	OFF

}
