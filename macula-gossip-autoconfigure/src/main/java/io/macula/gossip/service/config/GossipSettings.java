package io.macula.gossip.service.config;

import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipPeerSource;
import io.macula.gossip.LinkSettings;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeReadinessEvent;
import io.macula.gossip.Protocol;
import io.macula.gossip.announcement.AnnouncementFormat;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.distribution.tls.LinkEncryption;
import io.macula.gossip.membership.MembershipSettings;
import io.macula.gossip.message.MessageCodec;
import io.macula.gossip.message.MessageObserver;
import io.macula.gossip.transport.Transport;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.TaskScheduler;

/**
 * The validated settings from a {@code GossipClusterBuilder}. The cookies are
 * {@code null} if nodes do not link.
 */
public record GossipSettings(String cluster, boolean autoStartup, @Nullable NodeName nodeName,
		@Nullable String applicationName, @Nullable String environment, InetSocketAddress group, int ttl,
		List<String> interfaces, List<GossipPeerSource> peerSources, boolean peerExchange, List<NodeName> erlangNodes,
		AdvertisedAddress advertised, Protocol protocol, AnnouncementFormat format, boolean authenticated,
		MembershipSettings membership, LinkSettings links, @Nullable CookieChoice cookies, LinkEncryption encryption,
		Transport transport, MessageCodec codec, MessageObserver observer, Supplier<Map<String, String>> metadata,
		Supplier<Map<String, String>> defaultMetadata, UnaryOperator<Map<String, String>> metadataFilter, boolean ready,
		boolean trustOpenCluster, TaskScheduler taskScheduler, OwnedThreads threads, Clock clock,
		List<Supplier<List<Consumer<GossipEvent>>>> listeners,
		List<Supplier<List<Consumer<NodeReadinessEvent>>>> readinessListeners) {

	public GossipSettings {
		links = new LinkSettings(links);
	}

	public Duration interval() {
		return this.membership.interval();
	}

	/**
	 * Return whether a node without a key can become a member.
	 */
	public boolean open() {
		return (this.cookies != null) ? this.cookies.open() || this.cookies.acceptsWellKnownCookie()
				: !this.authenticated;
	}

}
