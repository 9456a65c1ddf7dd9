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
	 * Say whether a text is the host of a URI and nothing else.
	 * @param host a host name, an IPv4 address, or an IPv6 address with or without
	 * brackets
	 * @return whether it is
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
	 * @return the host as a URI has it
	 */
	public static String toUriHost(String host) {
		return (host.contains(":") && !host.startsWith("[")) ? "[" + host + "]" : host;
	}

}
