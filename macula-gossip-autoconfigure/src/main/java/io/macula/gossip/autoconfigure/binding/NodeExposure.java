package io.macula.gossip.autoconfigure.binding;

import io.macula.gossip.ConnectTo;
import io.macula.gossip.ConnectionMode;
import io.macula.gossip.Encryption;
import io.macula.gossip.LinkSettings;
import io.macula.gossip.LinkTls;
import io.macula.gossip.Protocol;
import io.macula.gossip.service.config.GossipSettings;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the loss of a setting may let a node reach more hosts, or reach them
 * with less protection. It reads the node's final settings, because a test's customizer
 * may have replaced the lost one.
 *
 * @param node the settings of the node
 * @param peersReplaced whether the application has set the peers in code
 */
record NodeExposure(GossipSettings node, boolean peersReplaced) {

	/**
	 * Return whether the node may be more exposed than it would be with the setting.
	 * @param setting the name below {@code macula.gossip}, possibly with an index
	 */
	boolean growsWithout(String setting) {
		return hasWiderDefault(setting.replaceFirst("\\[.*", "")) && !this.node.isConfinedToLoopback();
	}

	private boolean hasWiderDefault(String setting) {
		LinkSettings links = this.node.links();
		return switch (setting) {
			case "enabled", "standalone" -> true;
			case "interfaces" -> this.node.interfaces().isEmpty();
			// The peers decide which interface is chosen
			case "peers" -> this.node.interfaces().isEmpty() && !this.peersReplaced;
			case "addr" -> this.node.group().getAddress().getHostAddress().equals(this.node.protocol().defaultAddr());
			case "port" -> this.node.group().getPort() == GossipSettings.DEFAULT_PORT;
			case "protocol" -> this.node.protocol() == Protocol.MACULA;
			case "ttl" -> this.node.ttl() == 1;
			case "environment" -> this.node.environment() == null;
			case "peer-exchange" -> this.node.peerExchange();
			case "connection-mode" -> this.node.membership().mode() == ConnectionMode.DISTRIBUTION;
			case "distribution.embedded-epmd" -> links.isEmbeddedEpmd();
			case "distribution.epmd-port" -> links.getEpmdPort() == new LinkSettings().getEpmdPort();
			case "distribution.connect-to" -> links.getConnectTo() == ConnectTo.PROVEN;
			case "distribution.encryption" -> links.getEncryption() == Encryption.PREFERRED;
			case "distribution.ssl.bundle" -> links.tls() == null;
			case "distribution.ssl.verify-host" -> acceptsAnyHost(links.tls());
			default -> false;
		};
	}

	private static boolean acceptsAnyHost(@Nullable LinkTls tls) {
		return tls != null && !tls.verifyHost();
	}

}
