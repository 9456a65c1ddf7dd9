package io.macula.gossip;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

import javax.net.ssl.SSLContext;

import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.service.GossipClusterBuilder;
import org.junit.jupiter.api.Test;

import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that code written against the API of the first release still compiles and behaves
 * as it did in that release.
 */
@SuppressWarnings("deprecation")
class FirstReleaseApiTests {

	private final NodeName name = NodeName.of("orders@10.0.0.7");

	private final GossipClusterBuilder builder = new GossipClusterBuilder(new ThreadPoolTaskScheduler());

	@Test
	void deprecatedConstructorsShouldCreateTheSameValuesAsTheirReplacements() {
		InetAddress address = InetAddress.getLoopbackAddress();
		InetSocketAddress group = new InetSocketAddress(address, 1);
		Instant now = Instant.now();
		assertThat(new GossipMessage(this.name, true, "hello")).isEqualTo(GossipMessage.call(this.name, "hello"));
		assertThat(new GossipNode(this.name, NodeState.CONNECTED, address, now, now, now, null, Map.of("a", "b")))
			.isEqualTo(GossipNode.builder(this.name)
				.discoveredAt(now)
				.connectedAt(now)
				.lastHeardAt(now)
				.metadata(Map.of("a", "b"))
				.build());
		assertThat(new GossipStatus(true, group, "libcluster", "heartbeat", true, List.of(), List.of(), List.of(),
				List.of()))
			.isEqualTo(GossipStatus.builder(group)
				.protocol(Protocol.LIBCLUSTER)
				.connectionMode(ConnectionMode.HEARTBEAT)
				.authenticated(true)
				.build());
		assertThat(new LinkStatistics(1, 2, Duration.ZERO))
			.isEqualTo(new LinkStatistics(1, 2, Duration.ZERO, Map.of(), 0));
		assertThat(this.name.name()).isEqualTo("orders");
	}

	@Test
	void builderConstantsShouldEqualPropertyDefaults() {
		GossipProperties defaults = new GossipProperties();
		assertThat(GossipClusterBuilder.DEFAULT_PORT).isEqualTo(defaults.getPort());
		assertThat(GossipClusterBuilder.DEFAULT_INTERVAL).isEqualTo(defaults.getInterval());
		assertThat(GossipClusterBuilder.DEFAULT_MAX_NODES).isEqualTo(defaults.getMaxNodes());
	}

	@Test
	void builderShouldStillAcceptTheDeprecatedProtocolEnum() {
		GossipStatus status = this.builder.protocol(io.macula.gossip.service.Protocol.LIBCLUSTER).build().getStatus();
		assertThat(status.protocol()).isEqualTo(Protocol.LIBCLUSTER);
		assertThat(status.group().getHostString())
			.isEqualTo(io.macula.gossip.service.Protocol.LIBCLUSTER.defaultAddr());
	}

	@Test
	void builderShouldApplyAllFourFailureDetectionTimeouts() {
		AtomicReference<FailureDetectionSettings> settings = new AtomicReference<>();
		this.builder
			.failureDetection(Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofSeconds(3),
					Duration.ofSeconds(4))
			.failureDetection(settings::set);
		assertThat(settings.get())
			.extracting("suspectAfter.seconds", "downAfter.seconds", "forgetAfter.seconds", "probeTimeout.seconds")
			.containsExactly(1L, 2L, 3L, 4L);
	}

	@Test
	void fluentSettersShouldSetEachLinkSetting() throws Exception {
		LinkTls tls = new LinkTls(SSLContext.getDefault());
		AtomicReference<LinkSettings> settings = new AtomicReference<>();
		this.builder
			.links((links) -> links.port(1)
				.epmdPort(2)
				.cookie("a")
				.acceptedCookies(List.of("b"))
				.embeddedEpmd(false)
				.tickTime(Duration.ofSeconds(3))
				.connectTimeout(Duration.ofSeconds(4))
				.hidden(false)
				.tls(tls))
			.links(settings::set);
		assertThat(settings.get())
			.extracting("port", "epmdPort", "cookie", "acceptedCookies", "embeddedEpmd", "tickTime.seconds",
					"connectTimeout.seconds", "hidden")
			.containsExactly(1, 2, "a", List.of("b"), false, 3L, 4L, false);
		assertThat(settings.get().tls()).isSameAs(tls);
	}

}
