package io.macula.gossip.distribution;

import java.time.Duration;
import java.util.concurrent.Executor;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.LinkSettings;
import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.distribution.epmd.EpmdSettings;
import io.macula.gossip.distribution.handshake.DistributionFlags;
import io.macula.gossip.distribution.handshake.HandshakeMessages;
import io.macula.gossip.distribution.handshake.HandshakeNode;
import io.macula.gossip.distribution.tls.LinkEncryption;
import io.macula.gossip.net.ListeningScope;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a distribution node. Immutable, because it keeps its own copy of the
 * link settings, which is never modified.
 *
 * @param name the name of the node, in ISO 8859-1 characters
 * @param cookies the cookies that other nodes must share
 * @param links the link settings
 * @param limits the resource limits
 * @param handlers runs the message handlers
 * @param open whether the cookie is public, in which case a node must connect from the
 * host in its name
 * @param scope where this node listens
 * @param environment the name of this node's environment, if it has one
 * @param encryption encrypts links if there is no TLS configuration
 */
public record DistributionSettings(NodeName name, Cookies cookies, LinkSettings links, DistributionLimits limits,
		Executor handlers, boolean open, ListeningScope scope, @Nullable String environment,
		LinkEncryption encryption) {

	/**
	 * Timeout for the handshake on either side, as in Erlang.
	 */
	public static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(7);

	/**
	 * Create settings.
	 * @throws GossipConfigurationException if the name has characters outside ISO 8859-1
	 */
	public DistributionSettings {
		if (!HandshakeMessages.canEncode(name)) {
			throw new GossipConfigurationException("node-name",
					"The node name '%s' cannot be used for links: Erlang's distribution protocol allows only ISO 8859-1 characters."
						.formatted(name),
					"Use plain letters and digits, or set macula.gossip.connection-mode=heartbeat.");
		}
		links = new LinkSettings(links);
	}

	/**
	 * Return the identity that this node presents in a handshake.
	 * @param creation this node's incarnation
	 * @return the identity
	 */
	public HandshakeNode self(long creation) {
		return new HandshakeNode(this.name, DistributionFlags.ours(this.links.isHidden()), creation, this.environment);
	}

	public EpmdSettings epmd() {
		return EpmdSettings.of(this.links.getEpmdPort(), this.links.isEmbeddedEpmd(), this.scope);
	}

	public OwnedThreads threads() {
		return new OwnedThreads(this.links.threads());
	}

}
