package io.macula.gossip.service.peers;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.net.IpLiteral;

/**
 * The host and port of a peer that receives announcements by unicast.
 *
 * @param text the entry as it was configured
 * @param host a host name or an IP address
 * @param port the UDP port that the peer listens on
 */
public record PeerAddress(String text, String host, int port) {

	private static final Pattern BRACKETS = Pattern.compile("\\[([^\\]]+)](?::(\\d{1,5}))?");

	private static final Pattern NAME = Pattern.compile("([^:]+)(?::(\\d{1,5}))?");

	private static final Pattern HOST = Pattern.compile("(?=.{1,253}$)[A-Za-z0-9_]([A-Za-z0-9_.-]*[A-Za-z0-9_.])?");

	/**
	 * Parse a peer entry.
	 * @param text a host name or IPv4 address with an optional {@code :port}, an IPv6
	 * address, or a bracketed IPv6 address with an optional {@code :port}
	 * @param defaultPort the port to use if the text has none
	 * @throws GossipConfigurationException if the text is not a valid peer
	 */
	public static PeerAddress parse(String text, int defaultPort) {
		if (isIpv6(text)) {
			return new PeerAddress(text, text, defaultPort);
		}
		Matcher brackets = BRACKETS.matcher(text);
		if (brackets.matches() && isIpv6(brackets.group(1))) {
			return new PeerAddress(text, brackets.group(1), port(text, brackets.group(2), defaultPort));
		}
		Matcher name = NAME.matcher(text);
		if (name.matches() && isHost(name.group(1))) {
			return new PeerAddress(text, name.group(1), port(text, name.group(2), defaultPort));
		}
		throw invalid(text, "not a host name or address");
	}

	private static int port(String text, String port, int defaultPort) {
		if (port == null) {
			return defaultPort;
		}
		int number = Integer.parseInt(port);
		if (number < 1 || number > 65535) {
			throw invalid(text, port + " is not a valid UDP port");
		}
		return number;
	}

	/**
	 * Ignores the scope, because its interface may not exist yet.
	 */
	private static boolean isIpv6(String text) {
		return text.contains(":") && IpLiteral.parse(IpLiteral.withoutScope(text)) != null;
	}

	/**
	 * Rejects a name of only digits and dots: it is a mistyped address that DNS cannot
	 * resolve.
	 */
	private static boolean isHost(String text) {
		return IpLiteral.parse(text) != null || (HOST.matcher(text).matches() && !text.matches("[0-9.]+"));
	}

	private static GossipConfigurationException invalid(String text, String problem) {
		return new GossipConfigurationException("peers", "'%s' is not a valid peer: %s.".formatted(text, problem),
				"Use host names or addresses with an optional port: db.example, 10.0.0.7:45892, fd00::7, [fd00::7]:45892.");
	}

}
