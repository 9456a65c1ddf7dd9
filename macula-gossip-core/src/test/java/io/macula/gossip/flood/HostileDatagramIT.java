package io.macula.gossip.flood;

import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.announcement.MaculaFormat;
import io.macula.gossip.announcement.Secret;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.LoopbackAliases;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Seed;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that random, mutated and forged datagrams do not disrupt a cluster or flood its
 * log.
 */
@Tag("slow")
@Tag("alone")
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
@Requires(LoopbackAliases.class)
class HostileDatagramIT {

	private static final int DATAGRAMS = 100_000;

	private static final int LEAVE_MESSAGES = 10_000;

	private static final int MAX_NODES = 50;

	@Test
	void randomAndMutatedDatagramsShouldNotDisconnectMembersOrFloodTheLog(CapturedOutput output) throws Exception {
		try (TestCluster cluster = new TestCluster(); DatagramChannel attacker = Loopback.openSender()) {
			GossipClusterService open = cluster.node("open@127.0.0.1", (builder) -> builder.maxNodes(MAX_NODES));
			GossipClusterService keyed = cluster.node("closed@127.0.0.1",
					(builder) -> builder.maxNodes(MAX_NODES).secret("my-secret"));
			GossipClusterService peer = cluster.node("friend@127.0.0.1", (builder) -> builder.secret("my-secret"));
			List.of(open, keyed, peer).forEach(GossipClusterService::start);
			Awaitility.await().until(() -> !open.getConnected().isEmpty() && !keyed.getConnected().isEmpty());
			long started = System.nanoTime();

			attack(attacker, cluster.port(), new Random(Seed.of(getClass())), keyed);

			assertThat(received(keyed)).as("datagrams that reached the node").isGreaterThan(DATAGRAMS / 2);
			assertThat(keyed.getDiscovered()).containsExactly(NodeName.of("friend@127.0.0.1"));
			assertThat(keyed.getConnected()).containsExactly(NodeName.of("friend@127.0.0.1"));
			assertThat(open.getNodes()).hasSizeLessThanOrEqualTo(MAX_NODES);
			assertThat(open.getAnnouncementCount(AnnouncementResult.FULL)).isPositive();
			assertThat(open.getStatus().problems())
				.anyMatch((problem) -> problem.startsWith("The table of " + MAX_NODES + " nodes is full"));
			assertThat(keyed.getStatus().problems()).isEmpty();
			assertThat(peer.getConnected()).contains(NodeName.of("closed@127.0.0.1"));

			assertThat(output).as("warnings are logged by the scheduler thread, never by the receiver thread")
				.containsPattern("\\[test-gossip-\\d+] WARN")
				.doesNotContain("-receive]");
			long seconds = Duration.ofNanos(System.nanoTime() - started).toSeconds();
			assertThat(output.toString().lines().filter((line) -> line.contains("GossipClusterService")))
				.as("lines that three nodes logged in %d s", seconds)
				.hasSizeBetween(4, (int) (3 * 2 * (seconds + 2)));
			for (String kind : List.of("Refused a datagram", "Cluster 'default'(?!: Refused)")) {
				assertThat(output.toString().lines().filter((line) -> line.matches(".*" + kind + ".*")))
					.as("lines matching '%s' that three nodes logged in %d s", kind, seconds)
					.hasSizeLessThanOrEqualTo((int) (3 * (seconds + 2)));
			}
		}
	}

	@Test
	void forgedLeaveMessageFromAnotherAddressShouldNotMarkANodeDown() throws Exception {
		TestCluster.Recorder events = new TestCluster.Recorder();
		MaculaFormat format = new MaculaFormat(List.of(), 1);
		try (TestCluster cluster = new TestCluster(); DatagramChannel attacker = Loopback.openSender("127.0.0.2")) {
			GossipClusterService target = cluster.node("target@127.0.0.1", (builder) -> builder.listener(events));
			GossipClusterService peer = cluster.node("friend@127.0.0.1");
			target.start();
			peer.start();
			Awaitility.await().until(() -> target.getConnected().contains(peer.getNodeName()));
			for (int i = 0; i < LEAVE_MESSAGES; i++) {
				Loopback.send(attacker, cluster.port(), format.leave(peer.getNodeName(), System.currentTimeMillis()));
				throttle(i, target);
			}
			assertThat(received(target)).as("datagrams that reached the node").isGreaterThan(LEAVE_MESSAGES / 3);
			// Stop the node before reading its events, because stop() waits until all
			// events have been delivered
			target.stop();
			assertThat(events.events).contains("NodeUpEvent friend@127.0.0.1")
				.doesNotContain("NodeDownEvent friend@127.0.0.1 LEFT");
		}
	}

	private static void attack(DatagramChannel attacker, int port, Random random, GossipClusterService target)
			throws Exception {
		NodeName name = NodeName.of("orders-1@192.168.1.17");
		MaculaFormat open = new MaculaFormat(List.of(), 1);
		MaculaFormat other = new MaculaFormat(List.of(Secret.of("another-secret")), 1);
		List<byte[]> valid = List.of(open.announcement(name), other.announcement(name),
				open.leave(name, System.currentTimeMillis()), other.leave(name, System.currentTimeMillis()));
		for (int i = 0; i < DATAGRAMS; i++) {
			byte[] datagram;
			if (i % 4 == 0) {
				datagram = new byte[random.nextInt(1400)];
				random.nextBytes(datagram);
			}
			else {
				byte[] source = valid.get(random.nextInt(valid.size()));
				datagram = Arrays.copyOf(source, (i % 4 == 1) ? random.nextInt(source.length + 20) : source.length);
				for (int change = random.nextInt(4); change >= 0 && datagram.length > 0; change--) {
					datagram[random.nextInt(datagram.length)] = (byte) (33 + random.nextInt(90));
				}
			}
			Loopback.send(attacker, port, datagram);
			throttle(i, target);
		}
	}

	private static void throttle(int sent, GossipClusterService target) {
		if (sent % 500 == 0) {
			Awaitility.await()
				.pollInterval(Duration.ofMillis(1))
				.atMost(Duration.ofSeconds(2))
				.until(() -> received(target) >= sent / 2);
		}
	}

	private static long received(GossipClusterService service) {
		long received = 0;
		for (AnnouncementResult result : AnnouncementResult.values()) {
			if (result.direction() == AnnouncementResult.Direction.RECEIVED) {
				received += service.getAnnouncementCount(result);
			}
		}
		return received;
	}

}
