package io.macula.gossip.fault;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.fixture.FaultyReception;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.multicast.AnnouncementChannel;
import io.macula.gossip.multicast.GroupChannel.Arrival;
import io.macula.gossip.service.diagnostics.ClusterHealth;
import io.macula.gossip.testing.Stopwatch;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a node that temporarily cannot receive datagrams, because its receiver thread
 * is blocked or its socket fails.
 */
@Timeout(60)
class ReceiveOutageIT {

	private final TestCluster cluster = new TestCluster();

	private final TestCluster.Recorder recorder = new TestCluster.Recorder();

	private final FaultyReception network = new FaultyReception();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void nodeShouldNotReportOtherNodesDownWhileItsReceiverThreadIsBlocked() throws Exception {
		GossipClusterService node = node(TestCluster.INTERVAL);
		GossipClusterService other = this.cluster.node("b@127.0.0.1");
		node.start();
		other.start();
		awaitUp(node, other);
		Runnable release = this.network.hold();
		Instant lastAnnouncementTime = node.getNodes().get(0).lastHeardAt();
		Awaitility.await()
			.during(TestCluster.INTERVAL.multipliedBy(15))
			.atMost(Duration.ofSeconds(10))
			.until(() -> node.getConnected().contains(other.getNodeName()));
		release.run();
		Awaitility.await()
			.until(() -> node.getNodes().get(0).lastHeardAt().isAfter(lastAnnouncementTime.plusSeconds(1)));
		assertThat(this.recorder.events).noneMatch((event) -> event.contains("Down"));
		other.stop();
		Awaitility.await().until(() -> this.recorder.events.contains("NodeDownEvent b@127.0.0.1 LEFT"));
	}

	/**
	 * An old announcement must not bring back a node that has left. A node receives
	 * multicast and unicast datagrams on two sockets, and alternates between them. It can
	 * therefore read a leave message from one socket while an older announcement is still
	 * queued at the other.
	 */
	@Test
	void nodeThatHasLeftShouldStayDownWhenItsOldAnnouncementArrivesLate() throws Exception {
		Observed first = startObserved("a@127.0.0.1");
		Observed second = startObserved("b@127.0.0.1");
		// The system decides which of the nodes that share a port receives unicast
		Awaitility.await().until(() -> first.usesBothSockets() || second.usesBothSockets());
		Observed node = first.usesBothSockets() ? first : second;
		GossipClusterService other = ((node == first) ? second : first).service();
		NodeName name = other.getNodeName();
		awaitUp(node.service(), other);
		Runnable release = node.network().hold();
		other.broadcastNow();
		other.stop();
		release.run();
		Awaitility.await().during(TestCluster.INTERVAL.multipliedBy(5)).until(() -> node.recorder().events.size() >= 3);
		assertThat(node.recorder().events).containsExactly("NodeDiscoveredEvent " + name, "NodeUpEvent " + name,
				"NodeDownEvent " + name + " LEFT");
	}

	@Test
	void healthShouldBeDownWhileTheNodeCannotReceiveDatagrams() {
		GossipClusterService node = node(TestCluster.INTERVAL);
		ClusterHealth health = new ClusterHealth(node, 0);
		AtomicInteger failures = new AtomicInteger();
		node.start();
		this.network.receiveBy((channel, buffer, timeout, handler) -> {
			failures.incrementAndGet();
			throw new IOException("it broke");
		});
		Awaitility.await().until(() -> failures.get() > 2);
		assertThat(health.check().status()).isEqualTo("DOWN");
		assertThat(node.getStatus().problems())
			.contains("Announcements cannot be received: java.io.IOException: it broke.");
		Stopwatch recovery = Stopwatch.start();
		this.network.receiveBy(AnnouncementChannel::receive);
		Awaitility.await().until(() -> health.check().status().equals("UP"));
		recovery.printElapsed("Health is UP for a node that receives again");
	}

	private GossipClusterService node(Duration interval) {
		return this.cluster.node("a@127.0.0.1",
				(builder) -> builder.interval(interval).transport(this.network).listener(this.recorder));
	}

	private Observed startObserved(String name) {
		FaultyReception network = new FaultyReception();
		TestCluster.Recorder recorder = new TestCluster.Recorder();
		Set<Arrival> arrivals = ConcurrentHashMap.newKeySet();
		network.receiveBy((channel, buffer, timeout, handler) -> channel.receive(buffer, timeout,
				(datagram, source, arrival, origin) -> {
					if (!origin.own()) {
						arrivals.add(arrival);
					}
					handler.received(datagram, source, arrival, origin);
				}));
		GossipClusterService service = this.cluster.node(name,
				(builder) -> builder.interval(Duration.ofSeconds(1))
					.peers(List.of("127.0.0.1:" + this.cluster.port()))
					.transport(network)
					.listener(recorder));
		service.start();
		return new Observed(service, network, recorder, arrivals);
	}

	private static void awaitUp(GossipClusterService node, GossipClusterService other) {
		Awaitility.await().until(() -> node.getConnected().equals(Set.of(other.getNodeName())));
	}

	private record Observed(GossipClusterService service, FaultyReception network, TestCluster.Recorder recorder,
			Set<Arrival> arrivals) {

		boolean usesBothSockets() {
			return this.arrivals.containsAll(Set.of(Arrival.GROUP, Arrival.UNICAST));
		}

	}

}
