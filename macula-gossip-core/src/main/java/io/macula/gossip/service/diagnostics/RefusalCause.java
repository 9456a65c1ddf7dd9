package io.macula.gossip.service.diagnostics;

import java.nio.ByteBuffer;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.Protocol;
import io.macula.gossip.announcement.AuthenticatedGossipFormat;
import io.macula.gossip.announcement.ChallengeFormat;
import io.macula.gossip.announcement.MaculaFormat;
import io.macula.gossip.multicast.GroupChannel.Arrival;
import io.macula.gossip.service.config.GossipSettings;
import org.jspecify.annotations.Nullable;

/**
 * A cause of a refused datagram that is more exact than its {@link AnnouncementResult}.
 */
public enum RefusalCause {

	/** A challenge is signed with the cookie too, and an announcement is not. */
	COOKIE(RateLimitedLog.Kind.CHALLENGE,
			"the challenge was signed with a different cookie or secret. If the sender belongs to this cluster and has the same secret, set the same macula.gossip.distribution.cookie on both nodes."),

	/** A node in heartbeat mode reads no challenge. */
	CONNECTION_MODE(RateLimitedLog.Kind.CHALLENGE,
			"the sender tries to link, but this node has macula.gossip.connection-mode=heartbeat. If the sender belongs to this cluster, use one mode on both nodes."),

	/** With a secret, libcluster's format takes any other datagram as forged. */
	PROTOCOL(RateLimitedLog.Kind.PROTOCOL,
			"the announcement is in the macula format, but this node uses libcluster's. If the sender belongs to this cluster, set the same macula.gossip.protocol on both nodes."),

	/** Its ciphertext would otherwise count as that of another secret. */
	AUTHENTICATED_GOSSIP(RateLimitedLog.Kind.PROTOCOL,
			"the announcement is from libcluster's AuthenticatedGossip strategy. If the sender belongs to this cluster, set macula.gossip.protocol=libcluster-authenticated."),

	/** That strategy falls back on the cookie. */
	SEAL(RateLimitedLog.Kind.FORGED,
			"the announcement was sealed with a different key. If the sender belongs to this cluster, give both nodes the same secret, or no secret and the same cookie."),

	/** That strategy dates each announcement. */
	CLOCK(RateLimitedLog.Kind.STALE,
			"the announcement's time is more than 30 s from this node's clock. Likely causes: 1) the clocks differ: synchronize them; 2) it was recorded and replayed."),

	/** Another node is unlikely to have this node's generated name. */
	NAT(RateLimitedLog.Kind.CONFLICT,
			"the announcement has this node's own name, so it has probably returned through NAT. Set macula.gossip.advertised-host to this node's host in macula.gossip.peers, and macula.gossip.advertised-port if that port is translated."),

	/** A configured name may well be on two nodes. */
	NAME_OR_NAT(RateLimitedLog.Kind.CONFLICT,
			"the announcement has this node's own name. Likely causes: 1) another node has it: make macula.gossip.node-name unique; 2) it has returned through NAT: set macula.gossip.advertised-host and macula.gossip.advertised-port to this node's entry in macula.gossip.peers."),

	/** The proxy of a Service with a cluster IP can lead each pod to itself. */
	SERVICE(RateLimitedLog.Kind.CONFLICT,
			"the announcement has this node's own name. Likely causes: 1) the Service in macula.gossip.peers is not headless, so the pods may not find each other: create it again with clusterIP: None; 2) another node has the name: make macula.gossip.node-name unique; 3) this pod is listed by its hostPort or another NAT address of its own: set macula.gossip.advertised-host and macula.gossip.advertised-port to that address.");

	private final RateLimitedLog.Kind kind;

	private final String explanation;

	RefusalCause(RateLimitedLog.Kind kind, String explanation) {
		this.kind = kind;
		this.explanation = explanation;
	}

	RateLimitedLog.Kind kind() {
		return this.kind;
	}

	String explanation() {
		return this.explanation;
	}

	/**
	 * Return the cause, or {@code null} if the result says all that is known.
	 * @param datagram the received bytes, up to the buffer's position
	 * @param inPod whether this node runs in Kubernetes
	 */
	public static @Nullable RefusalCause of(AnnouncementResult result, ByteBuffer datagram, Arrival arrival,
			GossipSettings settings, boolean inPod) {
		if (result == AnnouncementResult.CONFLICT && arrival != Arrival.GROUP
				&& !settings.callbacks().peerSources().isEmpty()) {
			if (inPod) {
				return SERVICE;
			}
			return (settings.nodeName() != null) ? NAME_OR_NAT : NAT;
		}
		if (AuthenticatedGossipFormat.hasPrefix(datagram.array(), datagram.position())) {
			return ofSealed(result, settings.protocol());
		}
		if (result != AnnouncementResult.FORGED && result != AnnouncementResult.FOREIGN) {
			return null;
		}
		if (ChallengeFormat.hasPrefix(datagram.array(), datagram.position())) {
			return (settings.cookies() != null) ? COOKIE : CONNECTION_MODE;
		}
		return (settings.protocol() == Protocol.LIBCLUSTER
				&& MaculaFormat.hasPrefix(datagram.array(), datagram.position())) ? PROTOCOL : null;
	}

	private static @Nullable RefusalCause ofSealed(AnnouncementResult result, Protocol protocol) {
		if (protocol != Protocol.LIBCLUSTER_AUTHENTICATED) {
			return AUTHENTICATED_GOSSIP;
		}
		return switch (result) {
			case FORGED -> SEAL;
			case STALE -> CLOCK;
			default -> null;
		};
	}

}
