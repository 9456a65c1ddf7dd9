package io.macula.gossip.service.config;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Objects;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.NodeName;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.net.ServiceAddresses;
import org.jspecify.annotations.Nullable;

/**
 * Where other nodes reach this one, if that differs from where it listens.
 *
 * @param host the host, or {@code null} for the address of the chosen interface
 * @param port the UDP port, or {@code null} for the cluster's port
 */
public record AdvertisedAddress(@Nullable String host, @Nullable Integer port) {

	/**
	 * No translation.
	 */
	public static final AdvertisedAddress NONE = new AdvertisedAddress(null, null);

	private static final int MAX_HOST_LENGTH = 128;

	/**
	 * Validate the settings.
	 * @param host the advertised host, if any
	 * @param port the advertised UDP port, if any
	 * @param nodeName the configured node name, if any
	 * @return the address
	 * @throws GossipConfigurationException if a value is invalid
	 */
	public static AdvertisedAddress of(@Nullable String host, @Nullable Integer port, @Nullable NodeName nodeName) {
		SettingChecks.require(port == null || (port >= 1 && port <= 65535), "advertised-port",
				port + " is not a UDP port.", "Use one from 1 to 65535, or leave the property out.");
		if (host == null) {
			return new AdvertisedAddress(null, port);
		}
		SettingChecks.require(!host.contains("_"), "advertised-host",
				"'%s' has an underscore, which is not valid in a host name.".formatted(host),
				"Use the host's IP address, or a name without an underscore, such as a Docker network alias.");
		String bare = host.replaceAll("^\\[(.*)]$", "$1");
		InetAddress literal = IpLiteral.parse(bare);
		SettingChecks.require(
				ServiceAddresses.isHost(bare) && bare.length() <= MAX_HOST_LENGTH
						&& (literal == null || !(literal.isAnyLocalAddress() || literal.isMulticastAddress())),
				"advertised-host", "'%s' is not a host name or IP address that other nodes can reach.".formatted(host),
				"Give the host alone, with at most %d characters. Its ports go in macula.gossip.advertised-port and macula.gossip.distribution.advertised-port."
					.formatted(MAX_HOST_LENGTH));
		SettingChecks.require(nodeName == null || nodeName.host().equalsIgnoreCase(bare), "advertised-host",
				"'%s' differs from the host in the node name %s.".formatted(host, nodeName),
				"Use the same host in both, or remove macula.gossip.node-name.");
		return new AdvertisedAddress((literal != null) ? literal.getHostAddress() : bare, port);
	}

	/**
	 * Return the host if it is an IP address.
	 */
	public @Nullable InetAddress address() {
		return (this.host != null) ? IpLiteral.parse(this.host) : null;
	}

	/**
	 * Return whether a peer is this node. An announcement that the node sent to itself
	 * would come back with a translated address, and look like one from a second node
	 * with the same name.
	 */
	public boolean isSelf(InetSocketAddress peer, int clusterPort) {
		return peer.getPort() == Objects.requireNonNullElse(this.port, clusterPort)
				&& (peer.getHostString().equalsIgnoreCase(this.host) || peer.getAddress().equals(address()));
	}

}
