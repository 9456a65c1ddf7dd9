package io.macula.gossip.service.config;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.Encryption;
import io.macula.gossip.FailureDetectionSettings;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.GossipPeerSource;
import io.macula.gossip.LinkSettings;
import io.macula.gossip.NodeName;
import io.macula.gossip.Protocol;
import io.macula.gossip.announcement.AnnouncementFormat;
import io.macula.gossip.announcement.AuthenticatedGossipFormat;
import io.macula.gossip.announcement.LibclusterFormat;
import io.macula.gossip.announcement.MaculaFormat;
import io.macula.gossip.announcement.Secret;
import io.macula.gossip.distribution.handshake.HandshakeNode;
import io.macula.gossip.distribution.tls.LinkEncryption;
import io.macula.gossip.membership.FailureDetection;
import io.macula.gossip.membership.MembershipSettings;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.net.IpNetwork;
import io.macula.gossip.service.peers.FixedPeers;
import io.macula.gossip.service.peers.PeerAddress;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Validates the builder's options and converts them to settings. An invalid value causes
 * an exception that names the problem and its fix.
 */
public final class SettingChecks {

	/**
	 * The upper bound of libcluster's random announcement interval (3.5, gossip.ex).
	 */
	private static final Duration LIBCLUSTER_LONGEST_INTERVAL = Duration.ofSeconds(5);

	private static final Duration MIN_INTERVAL = Duration.ofMillis(10);

	private static final Duration MAX_INTERVAL = Duration.ofHours(1);

	/**
	 * Well below the 292 years that fit in a {@code long} of nanoseconds.
	 */
	private static final Duration MAX_TIMEOUT = Duration.ofDays(365);

	private static final int MAX_MAX_NODES = 1_000_000;

	private static final String BROADCAST = "255.255.255.255";

	private SettingChecks() {
	}

	public static void basics(String cluster, int port, int ttl, Duration interval, int maxNodes) {
		require(!cluster.isBlank(), "cluster", "The cluster name is empty.", "Set a cluster name.");
		require(port >= 1 && port <= 65535, "port", port + " is not a valid UDP port.",
				"Use a port from 1 to 65535, the same on every node.");
		require(ttl >= 0 && ttl <= 255, "ttl", ttl + " is not a valid time-to-live (TTL).",
				"Use 1 for this subnet, or up to 255 to cross multicast routers.");
		require(interval.compareTo(MIN_INTERVAL) >= 0 && interval.compareTo(MAX_INTERVAL) <= 0, "interval",
				interval + " is not a valid announcement interval.",
				"Use an interval from 10ms to 1h, the same on every node.");
		require(maxNodes >= 1 && maxNodes <= MAX_MAX_NODES, "max-nodes", maxNodes + " is not a valid number of nodes.",
				"Use a value from 1 to 1000000.");
	}

	public static InetSocketAddress group(String addr, int port, int ttl) {
		require(ttl > 0 || !addr.equals(BROADCAST), "ttl",
				"A TTL of 0 (this machine only) is not possible with broadcast.",
				"Use 1, or set macula.gossip.addr to a multicast group.");
		InetAddress group = IpLiteral.parse(IpLiteral.withoutScope(addr));
		if (group == null || !(group.isMulticastAddress() || group.getHostAddress().equals(BROADCAST))) {
			throw new GossipConfigurationException("addr", "'%s' is not a multicast address.".formatted(addr),
					"Use an address in 224.0.0.0/4, such as %s, or in ff00::/8, such as ff15::6d61:6375. Use %s to broadcast."
						.formatted(Protocol.MACULA.defaultAddr(), BROADCAST));
		}
		return new InetSocketAddress(group, port);
	}

	/**
	 * Validate the interfaces. The scope of a group, as in {@code ff02::6d61:6375%eth0},
	 * also selects an interface.
	 */
	public static List<String> interfaces(String addr, List<String> interfaces) {
		for (String pattern : interfaces) {
			require(isInterface(pattern), "interfaces", "'" + pattern + "' is not a network interface.",
					"Use names, addresses or networks, such as eth0, 192.168.1.17, 192.168.0.0/16, fd00::/8.");
			InetAddress address = addressOf(pattern);
			require(address == null || address instanceof Inet6Address == addr.contains(":"), "interfaces",
					"'%s' and the group %s use different IP versions.".formatted(pattern, addr),
					"Use interface names, or addresses and networks of the group's IP version.");
		}
		int scope = addr.indexOf('%');
		if (scope == -1) {
			return interfaces;
		}
		require(interfaces.isEmpty(), "interfaces",
				"The interfaces %s are set, but the scope of the group %s also names an interface."
					.formatted(interfaces, addr),
				"Remove either the interfaces or the scope.");
		return List.of(addr.substring(scope + 1));
	}

	/**
	 * A pattern that looks like an address or a network must parse as one. Otherwise the
	 * node would wait forever for an interface of that name.
	 */
	private static boolean isInterface(String pattern) {
		boolean name = !pattern.isBlank() && !pattern.contains("/") && !pattern.matches("[0-9.]+");
		return name || addressOf(pattern) != null;
	}

	private static @Nullable InetAddress addressOf(String pattern) {
		IpNetwork network = IpNetwork.parse(pattern);
		return (network != null) ? network.address() : IpLiteral.parse(IpLiteral.withoutScope(pattern));
	}

	public static List<GossipPeerSource> peerSources(List<String> peers, int port, List<GossipPeerSource> others) {
		peers.forEach((peer) -> PeerAddress.parse(peer, port));
		List<GossipPeerSource> sources = new ArrayList<>(others);
		if (!peers.isEmpty()) {
			sources.add(0, new FixedPeers(peers));
		}
		return List.copyOf(sources);
	}

	public static List<NodeName> erlangNodes(List<String> names, ConnectionMode mode) {
		require(names.isEmpty() || mode == ConnectionMode.DISTRIBUTION, "erlang-nodes",
				"It needs links between the nodes, and heartbeat mode has none.",
				"Remove it, or set macula.gossip.connection-mode=distribution.");
		names.forEach((name) -> require(NodeName.isValid(name), "erlang-nodes",
				"'%s' is not a node name.".formatted(name),
				"Use name@host, as Node.self() shows it, or a DNS name for the host, as in my_app@my-app.internal."));
		return names.stream().map(NodeName::of).toList();
	}

	public static @Nullable NodeName nodeName(@Nullable String nodeName) {
		if (nodeName == null) {
			return null;
		}
		try {
			return NodeName.of(nodeName);
		}
		catch (IllegalArgumentException ex) {
			throw new GossipConfigurationException("node-name", ex.getMessage() + ".",
					"Use a name such as orders-1@192.168.1.17, unique to each node.", ex);
		}
	}

	/**
	 * Return the secrets that sign and verify announcements. The list is empty if there
	 * is no signing secret, in which case both signed and unsigned announcements are
	 * accepted.
	 */
	public static List<Secret> secrets(@Nullable String secret, List<String> acceptedSecrets) {
		List<Secret> secrets = new ArrayList<>();
		if (secret != null) {
			secrets.add(secret("secret", secret));
		}
		acceptedSecrets.forEach((accepted) -> secrets.add(secret("accepted-secrets", accepted)));
		return (secret != null) ? secrets : List.of();
	}

	/**
	 * Validate accepted secrets that are set without a signing secret. That is allowed
	 * only for adding a secret to a cluster that has a cookie.
	 */
	public static void acceptedSecretsAlone(Protocol protocol, @Nullable CookieChoice cookies) {
		require(protocol == Protocol.MACULA && cookies != null && !cookies.open(), "accepted-secrets",
				"Accepted secrets are set, but there is no secret to sign with.",
				"Set macula.gossip.secret as well. Accepted secrets without a secret require a cookie, the "
						+ "macula protocol and the distribution connection mode.");
	}

	private static Secret secret(String setting, String text) {
		require(!text.isBlank(), setting, "The secret is empty.",
				"Set a long random value, the same on every node, or remove the property for an open cluster.");
		return Secret.of(text);
	}

	public static AnnouncementFormat format(Protocol protocol, List<Secret> secrets, LinkSettings links, int cacheSize,
			Clock clock) {
		return switch (protocol) {
			case MACULA -> new MaculaFormat(secrets, cacheSize);
			case LIBCLUSTER -> new LibclusterFormat(secrets, cacheSize);
			case LIBCLUSTER_AUTHENTICATED ->
				new AuthenticatedGossipFormat(secrets.isEmpty() ? cookiesAsSecrets(links) : secrets, clock);
		};
	}

	private static List<Secret> cookiesAsSecrets(LinkSettings links) {
		String variable = CookieChoice.variableIn(System::getenv);
		String cookie = (links.getCookie() != null || variable == null) ? links.getCookie() : System.getenv(variable);
		require(StringUtils.hasLength(cookie), "protocol", "The protocol libcluster-authenticated needs a key.",
				"Set macula.gossip.secret to the strategy's secret. If it has none, set macula.gossip.distribution.cookie.");
		return Stream.concat(Stream.ofNullable(cookie), links.getAcceptedCookies().stream()).map(Secret::of).toList();
	}

	public static MembershipSettings membership(ConnectionMode mode, Duration interval,
			FailureDetectionSettings settings, Protocol protocol, int maxNodes, boolean authenticated) {
		MembershipSettings checked = new MembershipSettings(mode, interval,
				failureDetection(interval, protocol, settings), maxNodes);
		// The ciphertext of libcluster's Gossip can be modified without knowing the key
		return (authenticated && protocol != Protocol.LIBCLUSTER) ? checked : checked.withSourceQuota();
	}

	private static FailureDetection failureDetection(Duration interval, Protocol protocol,
			FailureDetectionSettings settings) {
		boolean random = protocol != Protocol.MACULA && interval.compareTo(LIBCLUSTER_LONGEST_INTERVAL) < 0;
		FailureDetection defaults = FailureDetection.forInterval(random ? LIBCLUSTER_LONGEST_INTERVAL : interval);
		Duration suspect = Objects.requireNonNullElse(settings.getSuspectAfter(), defaults.suspectAfter());
		Duration down = Objects.requireNonNullElse(settings.getDownAfter(), defaults.downAfter());
		Duration forget = Objects.requireNonNullElse(settings.getForgetAfter(), defaults.forgetAfter());
		Duration probe = Objects.requireNonNullElse(settings.getProbeTimeout(), defaults.probeTimeout());
		requireAtMostOneYear("suspect-after", suspect);
		requireAtMostOneYear("down-after", down);
		requireAtMostOneYear("forget-after", forget);
		requireAtMostOneYear("probe-timeout", probe);
		require(down.compareTo(interval) > 0, "failure-detection.down-after",
				down + " is not longer than the interval of " + interval + ".",
				"Use at least three intervals. Otherwise healthy nodes are reported as down.");
		try {
			return new FailureDetection(suspect, down, forget, probe);
		}
		catch (IllegalArgumentException ex) {
			throw new GossipConfigurationException("failure-detection",
					"The failure detection timeouts are inconsistent: %s.".formatted(ex.getMessage()),
					"Correct the timeout that is out of order, or remove it to use the default.", ex);
		}
	}

	private static void requireAtMostOneYear(String limit, Duration duration) {
		require(duration.compareTo(MAX_TIMEOUT) <= 0, "failure-detection." + limit,
				duration + " is longer than a year.", "Use at most 365d.");
	}

	/**
	 * Choose the cookies for links.
	 * @return the cookies, or {@code null} if nodes do not link
	 */
	public static @Nullable CookieChoice cookies(ConnectionMode mode, LinkSettings links, @Nullable String secret,
			List<String> acceptedSecrets) {
		if (mode != ConnectionMode.DISTRIBUTION) {
			return null;
		}
		links.check();
		return CookieChoice.choose(links.getCookie(), links.getAcceptedCookies(), secret, acceptedSecrets,
				System::getenv, Path.of(System.getProperty("user.home")));
	}

	/**
	 * Return how links are encrypted without a TLS configuration.
	 * @param cookies the cookies; {@code null} if nodes do not link
	 * @param sockets whether links use sockets, rather than a test's network
	 */
	public static LinkEncryption encryption(LinkSettings links, @Nullable CookieChoice cookies, boolean sockets) {
		if (cookies == null || !sockets || links.getEncryption() == Encryption.OFF || links.tls() != null) {
			return LinkEncryption.NONE;
		}
		LinkEncryption encryption = new LinkEncryption(cookies.cookies().proven(),
				links.getEncryption() == Encryption.REQUIRED);
		require(!encryption.isRequired() || !encryption.cookies().isEmpty(), "distribution.encryption",
				"Encryption is required, but there is no key to encrypt with.",
				"Set macula.gossip.secret or macula.gossip.distribution.ssl.bundle, or use 'preferred'.");
		return encryption;
	}

	public static void metadata(Map<String, String> metadata) {
		try {
			Metadata.checked(metadata);
		}
		catch (IllegalArgumentException ex) {
			throw new GossipConfigurationException("metadata", ex.getMessage() + ".",
					"Remove or shorten the entry. For large data, publish a URL that other nodes can fetch it from.",
					ex);
		}
	}

	static void require(boolean condition, String setting, String problem, String remedy) {
		if (!condition) {
			throw new GossipConfigurationException(setting, problem, remedy);
		}
	}

	public static @Nullable String environment(@Nullable String environment, ConnectionMode mode) {
		require(environment == null || HandshakeNode.isValidEnvironment(environment), "environment",
				"'%s' is not a valid name.".formatted(environment),
				"Use 1 to 64 ASCII letters, digits, dots, hyphens or underscores.");
		require(environment == null || mode != ConnectionMode.HEARTBEAT, "environment",
				"Nodes compare environments when they link, and heartbeat mode has no links.",
				"Remove the property, and give each environment its own macula.gossip.secret.");
		return environment;
	}

}
