package io.macula.gossip.net;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Parses IP address literals without a DNS look-up.
 */
public final class IpLiteral {

	private static final Pattern IPV4 = Pattern
		.compile("(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(\\.(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)){3}");

	private static final int LONGEST_IPV6 = 45;

	private static final int IPV6_BYTES = 16;

	private static final int IPV6_GROUPS = 8;

	private IpLiteral() {
	}

	/**
	 * Parse an address literal. Queries the system only to resolve the interface of a
	 * scope.
	 * @param text a dotted-quad IPv4 address, or an IPv6 address as in RFC 4291 section
	 * 2.2, optionally with the scope of a local interface
	 * @return the address, or {@code null} if the text is not a valid literal
	 */
	public static @Nullable InetAddress parse(String text) {
		if (text.indexOf(':') == -1) {
			return (text.length() <= LONGEST_IPV6 && IPV4.matcher(text).matches()) ? address(ipv4(text)) : null;
		}
		int percent = text.indexOf('%');
		byte[] bytes = ipv6((percent != -1) ? text.substring(0, percent) : text);
		if (bytes == null) {
			return null;
		}
		return (percent != -1) ? scoped(bytes, text.substring(percent + 1)) : address(bytes);
	}

	/**
	 * Remove the scope from an IPv6 address, whose interface need not exist yet.
	 * @param text an address, or any other text
	 * @return the address without its scope; other text unchanged
	 */
	public static String withoutScope(String text) {
		return text.contains(":") ? text.replaceFirst("%[\\w.-]+$", "") : text;
	}

	/**
	 * Format an address as in RFC 5952, which is how Erlang does. A scope is left out.
	 * @param address the address
	 * @return the shortest text
	 */
	public static String format(InetAddress address) {
		String text = withoutScope(address.getHostAddress());
		String padded = ":" + text + ":";
		for (int zeros = IPV6_GROUPS; zeros >= 2; zeros--) {
			int start = padded.indexOf(":" + "0:".repeat(zeros));
			if (start != -1) {
				return text.substring(0, Math.max(start - 1, 0)) + "::"
						+ text.substring(Math.min(start + 2 * zeros, text.length()));
			}
		}
		return text;
	}

	private static byte[] ipv4(String text) {
		byte[] bytes = new byte[4];
		int part = 0;
		for (int i = 0; i < text.length(); i++) {
			char character = text.charAt(i);
			if (character == '.') {
				part++;
			}
			else {
				bytes[part] = (byte) (bytes[part] * 10 + character - '0');
			}
		}
		return bytes;
	}

	/**
	 * Parse eight groups of up to four hex digits. A double colon stands for a run of
	 * zero groups, and the last two groups may be written as an IPv4 address.
	 */
	private static byte @Nullable [] ipv6(String text) {
		if (text.length() > LONGEST_IPV6) {
			return null;
		}
		int gap = text.indexOf("::");
		if (gap == -1) {
			byte[] whole = groups(text);
			return (whole != null && whole.length == IPV6_BYTES) ? whole : null;
		}
		byte[] head = (gap > 0) ? groups(text.substring(0, gap)) : new byte[0];
		byte[] tail = (gap + 2 < text.length()) ? groups(text.substring(gap + 2)) : new byte[0];
		if (head == null || tail == null || text.substring(0, gap).indexOf('.') != -1
				|| head.length + tail.length > IPV6_BYTES - 2) {
			return null;
		}
		byte[] bytes = Arrays.copyOf(head, IPV6_BYTES);
		System.arraycopy(tail, 0, bytes, IPV6_BYTES - tail.length, tail.length);
		return bytes;
	}

	private static byte @Nullable [] groups(String text) {
		String[] parts = text.split(":", IPV6_GROUPS + 1);
		if (parts.length > IPV6_GROUPS) {
			return null;
		}
		byte[] bytes = new byte[2 * IPV6_GROUPS + 2];
		int length = 0;
		for (int i = 0; i < parts.length; i++) {
			String part = parts[i];
			if (i == parts.length - 1 && IPV4.matcher(part).matches()) {
				System.arraycopy(ipv4(part), 0, bytes, length, 4);
				length += 4;
				continue;
			}
			if (part.isEmpty() || part.length() > 4 || !part.chars().allMatch(HexFormat::isHexDigit)) {
				return null;
			}
			int group = HexFormat.fromHexDigits(part);
			bytes[length++] = (byte) (group >>> 8);
			bytes[length++] = (byte) group;
		}
		return Arrays.copyOf(bytes, length);
	}

	private static @Nullable InetAddress address(byte[] bytes) {
		try {
			return InetAddress.getByAddress(bytes);
		}
		catch (UnknownHostException ex) {
			return null;
		}
	}

	/**
	 * Create a scoped address. The scope is an interface index or name. A named interface
	 * must exist and have an address of the same scope.
	 */
	private static @Nullable InetAddress scoped(byte[] bytes, String scope) {
		try {
			if (scope.matches("[0-9]{1,9}")) {
				return Inet6Address.getByAddress(null, bytes, Integer.parseInt(scope));
			}
			NetworkInterface networkInterface = scope.matches("[\\w.-]+") ? NetworkInterface.getByName(scope) : null;
			return (networkInterface != null) ? Inet6Address.getByAddress(null, bytes, networkInterface) : null;
		}
		catch (UnknownHostException | SocketException ex) {
			return null;
		}
	}

}
