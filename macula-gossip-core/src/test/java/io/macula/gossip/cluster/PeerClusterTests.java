package io.macula.gossip.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipPeer;
import io.macula.gossip.GossipPeerSource;
import io.macula.gossip.NodeName;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.testing.GroupBinding;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for discovery through configured unicast peers. The nodes use different UDP
 * ports, so they cannot find each other by multicast.
 */
@Timeout(60)
class PeerClusterTests {

	private final TestCluster cluster = new TestCluster();

	private final TestCluster.Recorder recorder = new TestCluster.Recorder();

	private final int otherPort = Loopback.freePort();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void nodeShouldReplyToAUnicastAnnouncementEvenWhenNoPeersAreConfigured() {
		GossipClusterService withPeers = nodeWithPeer("told@127.0.0.1", ConnectionMode.HEARTBEAT);
		GossipClusterService other = this.cluster.node("other@127.0.0.1", (builder) -> builder.listener(this.recorder));
		other.start();
		withPeers.start();
		await(() -> isUp(withPeers, other) && isUp(other, withPeers));
		await(() -> withPeers.getNode(other.getNodeName())
			.orElseThrow()
			.lastHeardAt()
			.isAfter(withPeers.getNode(other.getNodeName())
				.orElseThrow()
				.discoveredAt()
				.plus(TestCluster.INTERVAL.multipliedBy(5))));
		withPeers.stop();
		await(() -> this.recorder.events.size() == 3);
		assertThat(this.recorder.events).containsExactly("NodeDiscoveredEvent told@127.0.0.1",
				"NodeUpEvent told@127.0.0.1", "NodeDownEvent told@127.0.0.1 LEFT");
	}

	@Test
	@Requires(GroupBinding.class)
	void unicastAnnouncementsShouldReachOnlyOneNodeWhenTwoNodesShareAPort() {
		List<GossipClusterService> multicast = List.of(this.cluster.node("a@127.0.0.1"),
				this.cluster.node("b@127.0.0.1"));
		multicast.forEach(GossipClusterService::start);
		GossipClusterService withPeers = nodeWithPeer("told@127.0.0.1", ConnectionMode.HEARTBEAT);
		withPeers.start();
		await(() -> multicast.stream().anyMatch((node) -> isUp(node, withPeers)));
		await(() -> withPeers.getConnected().size() == 1);
		Awaitility.await()
			.during(TestCluster.INTERVAL.multipliedBy(10))
			.atMost(Duration.ofSeconds(20))
			.until(() -> withPeers.getConnected().size() == 1
					&& multicast.stream().filter((node) -> isUp(node, withPeers)).count() == 1);
	}

	@Test
	void whenPeerIsConfiguredShouldLinkToIt() {
		GossipClusterService withPeers = this.cluster.node("told@127.0.0.1",
				(builder) -> TestCluster.linked(builder)
					.port(this.otherPort)
					.peers(List.of("localhost:" + this.cluster.port())));
		GossipClusterService other = this.cluster.node("other@127.0.0.1", TestCluster::linked);
		other.start();
		withPeers.start();
		await(() -> isUp(withPeers, other) && isUp(other, withPeers));
		assertThat(withPeers.getStatus().peers()).singleElement().satisfies((peer) -> {
			assertThat(peer.name()).isEqualTo("localhost:" + this.cluster.port());
			assertThat(peer.addresses()).isNotEmpty();
		});
	}

	/**
	 * This test is also an example of a custom {@link GossipPeerSource}.
	 */
	@Test
	void nodeShouldFindAPeerThatIsAddedToAPeerSourceAfterStartUp(@TempDir Path directory) throws Exception {
		record HostsFile(Path file) implements GossipPeerSource {

			@Override
			public List<String> getPeers() throws IOException {
				return Files.readAllLines(this.file);
			}

		}
		Path file = directory.resolve("hosts.txt");
		GossipClusterService withPeers = this.cluster.node("told@127.0.0.1",
				(builder) -> builder.port(this.otherPort).peerSources(List.of(new HostsFile(file))));
		GossipClusterService other = this.cluster.node("other@127.0.0.1");
		withPeers.start();
		other.start();
		await(() -> withPeers.explain(other.getNodeName())
			.stream()
			.anyMatch(
					(sentence) -> sentence.startsWith("Announcing to the peer 'HostsFile' fails: the source failed")));
		Files.writeString(file, "127.0.0.1:" + this.cluster.port());
		await(() -> isUp(withPeers, other) && isUp(other, withPeers));
		assertThat(withPeers.getStatus().peers()).containsExactly(new GossipPeer("127.0.0.1:" + this.cluster.port(),
				List.of(new InetSocketAddress("127.0.0.1", this.cluster.port())), null));
	}

	@Test
	void whenConfiguredInterfaceIsMissingShouldStartAndReportAHealthProblem() {
		GossipClusterService service = this.cluster.node("a@127.0.0.1",
				(builder) -> builder.nodeName(null).interfaces(List.of("nosuch7")));
		service.start();
		assertThat(service.isRunning()).isTrue();
		assertThat(service.getNodeName()).extracting(NodeName::host).isEqualTo("127.0.0.1");
		assertThat(service.getStatus().interfaces()).isEmpty();
		assertThat(service.getStatus().problems()).singleElement()
			.asString()
			.contains("No active interface", "'nosuch7'");
		service.broadcastNow();
	}

	private GossipClusterService nodeWithPeer(String name, ConnectionMode mode) {
		return this.cluster.node(name,
				(builder) -> builder.connectionMode(mode)
					.port(this.otherPort)
					.peers(List.of("127.0.0.1:" + this.cluster.port())));
	}

	private static boolean isUp(GossipClusterService observer, GossipClusterService node) {
		return observer.getConnected().contains(node.getNodeName());
	}

	private static void await(Callable<Boolean> condition) {
		Awaitility.await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(10)).until(condition);
	}

}
