package io.macula.gossip.fault;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;

import io.macula.gossip.fixture.ClusterView;
import io.macula.gossip.fixture.HostCluster;
import io.macula.gossip.fixture.JvmPeer;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Unix;
import io.macula.gossip.testing.WireScript;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for processes that have used up their file descriptors or most of their heap.
 * Each process runs two nodes with the default announcement interval. One node opens TCP
 * links (distribution mode). The other relies on UDP announcements alone (heartbeat
 * mode).
 */
@Tag("slow")
@Tag("timed")
@Timeout(90)
@Requires(Unix.class)
class ExhaustionIT {

	private static final Duration RECOVERED_WITHIN = Duration.ofSeconds(5);

	private final HostCluster hosts = new HostCluster();

	@AfterEach
	void close() {
		this.hosts.close();
	}

	@Test
	void nodesShouldStayUpWhenFileDescriptorsOrMemoryRunLow() throws Exception {
		JvmPeer observer = this.hosts.startOnLoopback("observer");
		await().until(observer::isReady);
		JvmPeer descriptors = this.hosts.startOnLoopback("descriptors",
				List.of("bash", "-c", "ulimit -n 512; exec \"$@\"", "bash"));
		JvmPeer heap = this.hosts.startOnLoopback("heap");
		this.hosts.awaitUpOnce();
		this.hosts.forget();

		int exhaustedLinkPort = linkPort("descriptors");
		long logged = descriptors.log().size();
		descriptors.command("descriptors 3000");
		heap.command("heap 3000");
		JvmPeer newcomer = this.hosts.startOnLoopback("newcomer");
		// Keep connecting to the node, because it notices the lack of file descriptors
		// only when it tries to accept a connection
		await().until(() -> {
			connect(exhaustedLinkPort);
			return !descriptors.reports("returned").isEmpty();
		});
		assertThat(descriptors.status("links")).as("health and membership status of node %s", descriptors)
			.contains("health DOWN")
			.anyMatch((line) -> line.startsWith("problem Thread 'gossip-accept-")
					&& line.endsWith(": Too many open files."));
		await().until(() -> newcomer.isReady() && newcomer.up("links").contains(observer.name("links")));
		await().until(() -> !heap.reports("returned").isEmpty());
		long releasedAt = descriptors.reports("returned").get(0).at();
		List<JvmPeer> others = List.of(observer, descriptors, heap);
		for (ClusterView cluster : List.of(this.hosts.links(), this.hosts.heartbeat())) {
			cluster.assertSeen(releasedAt, RECOVERED_WITHIN, others, cluster.names(List.of(newcomer)), "up");
			cluster.assertSeen(releasedAt, RECOVERED_WITHIN, List.of(newcomer), cluster.names(others), "up");
			cluster.assertNothingSeen(others, cluster.names(others));
		}
		assertThat(descriptors.log().size() - logged)
			.as("number of lines logged by node %s, which ran out of file descriptors", descriptors)
			.isLessThanOrEqualTo(6);
		assertHealthy();
	}

	private int linkPort(String node) throws Exception {
		try (WireScript script = new WireScript(this.hosts.epmdPort())) {
			return script.portOf(node);
		}
	}

	private static void connect(int port) throws IOException {
		new Socket(InetAddress.getLoopbackAddress(), port).close();
	}

	private void assertHealthy() {
		for (JvmPeer peer : this.hosts.peers()) {
			await().untilAsserted(() -> {
				assertThat(peer.status("links")).as("health and membership status of node %s", peer)
					.contains("health UP");
				assertThat(peer.status("heartbeat")).as("health and membership status of node %s", peer)
					.contains("health UP");
			});
		}
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(50));
	}

}
