package io.macula.gossip.distribution;

import java.util.List;
import java.util.stream.Stream;

import io.macula.gossip.distribution.handshake.Cookie;

/**
 * The cookies of a node. Immutable.
 *
 * @param proven the cookies that are tried in order on outgoing connections, and also
 * accepted; at least one
 * @param acceptedOnly further cookies that are accepted on incoming connections but never
 * used on outgoing ones. A digest does not identify its recipient, so an attacker who
 * makes this node connect could relay it to a node that has the cookie
 */
public record Cookies(List<Cookie> proven, List<Cookie> acceptedOnly) {

	/**
	 * Create cookies.
	 * @throws IllegalArgumentException if there is no cookie for outgoing connections
	 */
	public Cookies {
		proven = List.copyOf(proven);
		acceptedOnly = List.copyOf(acceptedOnly);
		if (proven.isEmpty()) {
			throw new IllegalArgumentException("At least one cookie is required");
		}
	}

	/**
	 * Return the cookies that another node may authenticate with.
	 * @return the cookies, at least one
	 */
	public List<Cookie> accepted() {
		return Stream.concat(this.proven.stream(), this.acceptedOnly.stream()).distinct().toList();
	}

}
