package io.macula.gossip.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipListener;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeReadinessEvent;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for publishing the readiness and metadata of a node, and for draining a node.
 */
@ExtendWith(OutputCaptureExtension.class)
class ReadinessTests {

	private static final NodeName B = NodeName.of("b@127.0.0.1");

	private static final Duration LONG = Duration.ofSeconds(60);

	private final TestCluster cluster = new TestCluster();

	private final int epmdPort = Loopback.freePort();

	private final List<String> events = new CopyOnWriteArrayList<>();

	private final CountDownLatch listenersMayRun = new CountDownLatch(1);

	@AfterEach
	void close() {
		this.listenersMayRun.countDown();
		this.cluster.close();
	}

	@Test
	void joiningNodeShouldBeReportedUpEvenBeforeItIsReady() {
		GossipClusterService a = start("a", (builder) -> builder.publishTo(this::record));
		GossipClusterService b = start("b", (builder) -> builder.ready(false));
		Awaitility.await().until(() -> this.events.contains("up"));
		assertThat(a.getNode(B).orElseThrow().isReady()).isFalse();
		b.setReady(true);
		Awaitility.await().until(() -> this.events.contains("ready"));
		assertThat(a.getNode(B).orElseThrow().isReady()).isTrue();
		b.setReady(false);
		Awaitility.await().untilAsserted(() -> assertThat(this.events).containsExactly("up", "ready", "not ready"));
	}

	@Test
	void whenJoiningNodeIsAlreadyReadyShouldPublishTheUpEventBeforeTheReadinessEvent() {
		start("a", (builder) -> builder.listener(new GossipListener() {

			@Override
			public void onNodeUp(NodeUpEvent event) {
				record(event);
			}

			@Override
			public void onNodeReadiness(NodeReadinessEvent event) {
				record(event);
			}

		}));
		start("b", UnaryOperator.identity());
		Awaitility.await().untilAsserted(() -> assertThat(this.events).containsExactly("up", "ready"));
	}

	@Test
	void drainShouldSucceedEvenWhenARemoteListenerBlocks() {
		GossipClusterService a = start("a", (builder) -> builder.publishTo((event) -> block()));
		GossipClusterService b = start("b", UnaryOperator.identity());
		awaitLink(a, b);
		for (int i = 0; i < 20; i++) {
			b.setReady(true);
			Awaitility.await().until(() -> ready(a).contains(B));
			assertThat(b.drain(LONG)).isTrue();
			assertThat(ready(a)).containsExactly(a.getNodeName());
			assertThat(ready(b)).containsExactly(a.getNodeName());
		}
	}

	@Test
	void drainShouldTimeOutWhenARemoteNodeDoesNotAcknowledgeIt(CapturedOutput output) {
		GossipClusterService a = start("a", UnaryOperator.identity());
		AtomicBoolean frozen = new AtomicBoolean();
		GossipClusterService b = start("b", (builder) -> builder.metadata(() -> {
			if (frozen.get()) {
				block();
			}
			return Map.of();
		}));
		awaitLink(a, b);
		frozen.set(true);
		assertThat(b.drain(Duration.ofMillis(100))).isFalse();
		assertThat(output).contains("[a@127.0.0.1] did not acknowledge");
	}

	@Test
	void getTrustedNodesShouldReturnTheSameObjectUntilMembershipChanges() {
		GossipClusterService a = start("a", UnaryOperator.identity());
		awaitLink(a, start("b", UnaryOperator.identity()));
		assertThat(a.getTrustedNodes()).isSameAs(a.getTrustedNodes());
		a.stop();
		assertThat(a.getTrustedNodes()).isEmpty();
	}

	@Test
	void updateMetadataShouldKeepTheDefaultEntries() {
		GossipClusterService a = start("a", UnaryOperator.identity());
		GossipClusterService b = start("b",
				(builder) -> builder.ready(false)
					.metadata(() -> Map.of("zone", "north"))
					.defaultMetadata(() -> Map.of("http.port", "8080")));
		b.updateMetadata(Map.of("load", "1", "role", "primary"));
		b.putMetadata("load", "2");
		b.removeMetadata("role");
		Map<String, String> expected = Map.of("load", "2", "http.port", "8080");
		assertThat(b.getMetadata()).isEqualTo(expected);
		Awaitility.await().until(() -> a.getNode(B).filter((node) -> node.metadata().equals(expected)).isPresent());
		assertThat(a.getNode(B).orElseThrow().isReady()).isFalse();
		b.removeMetadata("http.port");
		assertThat(b.getMetadata()).containsOnlyKeys("load");
	}

	@Test
	void whenMetadataEntryIsInvalidShouldThrowAndKeepExistingMetadata() {
		GossipClusterService a = start("a", (builder) -> builder.metadata(() -> Map.of("zone", "north")));
		assertThatIllegalArgumentException().isThrownBy(() -> a.putMetadata("zone", "x".repeat(1025)));
		assertThatIllegalArgumentException().isThrownBy(() -> a.putMetadata("spring.application.name", "x"));
		assertThat(a.getMetadata()).isEqualTo(Map.of("zone", "north"));
	}

	private GossipClusterService start(String name, UnaryOperator<GossipClusterBuilder> settings) {
		GossipClusterService service = this.cluster.node(name + "@127.0.0.1",
				(builder) -> settings.apply(builder.connectionMode(ConnectionMode.DISTRIBUTION)
					.interval(Duration.ofSeconds(2))
					.links((links) -> links.setEpmdPort(this.epmdPort))));
		service.start();
		return service;
	}

	private static void awaitLink(GossipClusterService a, GossipClusterService b) {
		Awaitility.await().until(() -> a.getTrustedNodes().size() == 2 && b.getTrustedNodes().size() == 2);
	}

	private static List<NodeName> ready(GossipClusterService service) {
		return service.getTrustedNodes().stream().filter(GossipNode::isReady).map(GossipNode::name).toList();
	}

	private void block() {
		try {
			this.listenersMayRun.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void record(Object event) {
		if (event instanceof NodeReadinessEvent readiness) {
			this.events.add(readiness.isReady() ? "ready" : "not ready");
		}
		else if (event instanceof GossipEvent other && other.getKind() != GossipEvent.Kind.DISCOVERED) {
			this.events.add(other.getKind().name().toLowerCase(Locale.ROOT));
		}
	}

}
