package io.macula.gossip.net;

import java.net.URI;
import java.net.URISyntaxException;

/**
 * Checks the parts of a URI that come from configuration or from other nodes.
 */
public final class ServiceAddresses {

	private ServiceAddresses() {
	}

	/**
	 * Return whether a text is a valid URI host with no other URI parts.
	 * @param host a host name, an IPv4 address, or an IPv6 address with or without
	 * brackets
	 * @return whether the text is valid
	 */
	public static boolean isHost(String host) {
		try {
			String bracketed = toUriHost(host);
			return !host.contains("%") && bracketed.equals(new URI("http://" + bracketed).getHost());
		}
		catch (URISyntaxException ex) {
			return false;
		}
	}

	/**
	 * Put an IPv6 address in brackets.
	 * @param host a host
	 * @return the host in URI form
	 */
	public static String toUriHost(String host) {
		return (host.contains(":") && !host.startsWith("[")) ? "[" + host + "]" : host;
	}

}
