package io.macula.gossip.service;

import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipPeerSource;
import io.macula.gossip.LinkSettings;
import io.macula.gossip.NodeName;
import io.macula.gossip.Protocol;
import io.macula.gossip.announcement.MaculaFormat;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.distribution.tls.LinkEncryption;
import io.macula.gossip.membership.FailureDetection;
import io.macula.gossip.membership.MembershipSettings;
import io.macula.gossip.message.MessageCodec;
import io.macula.gossip.message.MessageObserver;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.service.config.AdvertisedAddress;
import io.macula.gossip.service.config.Callbacks;
import io.macula.gossip.service.config.Collaborators;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.transport.Transport;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Settings of a node in heartbeat mode, for tests of its components.
 */
public final class TestSettings {

	public static final int PORT = 45892;

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	private TestSettings() {
	}

	public static GossipSettings of(String group, @Nullable NodeName nodeName) {
		return of(group, nodeName, List.of());
	}

	/**
	 * Return settings with a scheduler that runs nothing until it is initialized.
	 */
	public static GossipSettings of(String group, @Nullable NodeName nodeName, List<GossipPeerSource> peers) {
		return of(group, nodeName, peers, Transport.sockets());
	}

	public static GossipSettings of(String group, @Nullable NodeName nodeName, List<GossipPeerSource> peers,
			Transport transport) {
		return new GossipSettings("test", true, nodeName, "orders", null,
				new InetSocketAddress(IpLiteral.parse(group), PORT), 1, List.of(), true, List.of(),
				AdvertisedAddress.NONE, Protocol.MACULA, false,
				new MembershipSettings(ConnectionMode.HEARTBEAT, INTERVAL, FailureDetection.forInterval(INTERVAL), 10),
				new LinkSettings(), null, true, false, false,
				new Collaborators(transport, new MaculaFormat(List.of(), 10), LinkEncryption.NONE,
						new MessageCodec(null), new ThreadPoolTaskScheduler(), new OwnedThreads(Thread::new),
						Clock.systemUTC()),
				new Callbacks(peers, MessageObserver.NONE, Map::of, Map::of, UnaryOperator.identity(), List.of(),
						List.of(), () -> {
						}, () -> {
						}));
	}

	public static GossipClusterService service(GossipSettings settings) {
		return new MulticastGossipClusterService(settings);
	}

}
