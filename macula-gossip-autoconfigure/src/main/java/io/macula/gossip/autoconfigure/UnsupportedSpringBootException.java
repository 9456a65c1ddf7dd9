package io.macula.gossip.autoconfigure;

import io.macula.gossip.Internal;

/**
 * The application's Spring Boot is too old.
 */
@Internal
public class UnsupportedSpringBootException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final String version;

	UnsupportedSpringBootException(String version) {
		super("Spring Boot %s is too old: 3.5 or later is needed".formatted(version));
		this.version = version;
	}

	public String getVersion() {
		return this.version;
	}

}
