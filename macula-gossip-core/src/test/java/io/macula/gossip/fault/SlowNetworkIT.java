package io.macula.gossip.fault;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipListener;
import io.macula.gossip.NodeName;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.service.config.CookieChoice;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.WireScript;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that two nodes stay up while their link is saturated and no announcements arrive.
 * Each node sends 16 MB over a 16 Mbit/s link. The transfer takes eight seconds, which is
 * eight announcement intervals.
 */
@Tag("slow")
@Tag("timed")
@Timeout(90)
class SlowNetworkIT {

	private static final NodeName A = NodeName.of("a@127.0.0.1");

	private static final NodeName B = NodeName.of("b@127.0.0.1");

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private static final int BYTES_PER_SECOND = 2_000_000;

	private static final int MESSAGE = 1_000_000;

	private static final int MESSAGES = 16;

	private final TestCluster.Recorder eventsOfA = new TestCluster.Recorder();

	private final TestCluster.Recorder eventsOfB = new TestCluster.Recorder();

	private final AtomicLong received = new AtomicLong();

	@Test
	void trafficOnASaturatedLinkShouldKeepNodesUpWithoutAnnouncements() throws Exception {
		try (TestCluster clusterOfA = new TestCluster();
				TestCluster clusterOfB = new TestCluster();
				WireScript epmdOfA = new WireScript(clusterOfA.epmdPort());
				WireScript epmdOfB = new WireScript(clusterOfB.epmdPort());
				ServerSocket wire = new ServerSocket()) {
			GossipClusterService a = node(clusterOfA, A, this.eventsOfA);
			GossipClusterService b = node(clusterOfB, B, this.eventsOfB);
			a.start();
			b.start();
			wire.setReceiveBufferSize(64 * 1024);
			wire.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
			await(20).until(() -> epmdOfA.isRegistered(A.localPart()) && epmdOfB.isRegistered(B.localPart()));
			int port = epmdOfB.portOf(B.localPart());
			Thread relay = new Thread(() -> relay(wire, port), "wire");
			relay.start();
			epmdOfA.register(B.localPart(), wire.getLocalPort());
			try (DatagramChannel sender = Loopback.openSender()) {
				Loopback.send(sender, clusterOfA.port(), ("MACULA_GOSSIP:" + B).getBytes(StandardCharsets.UTF_8));
			}
			await(20).until(() -> a.getConnected().contains(B) && b.getConnected().contains(A));
			long began = System.nanoTime();
			for (int i = 0; i < MESSAGES; i++) {
				assertThat(a.getMessenger().send(B, "sink", new byte[MESSAGE])).isTrue();
				assertThat(b.getMessenger().send(A, "sink", new byte[MESSAGE])).isTrue();
			}
			await(60).until(() -> this.received.get() == 2L * MESSAGES * MESSAGE || this.eventsOfA.events.size() > 2
					|| this.eventsOfB.events.size() > 2);
			assertThat(this.eventsOfA.events).containsExactly("NodeDiscoveredEvent " + B, "NodeUpEvent " + B);
			assertThat(this.eventsOfB.events).containsExactly("NodeDiscoveredEvent " + A, "NodeUpEvent " + A);
			assertThat(Duration.ofNanos(System.nanoTime() - began))
				.as("the transfer lasts more than twice the failure detection time")
				.isGreaterThan(INTERVAL.multipliedBy(7));
			a.stop();
			b.stop();
			wire.close();
			relay.join();
		}
	}

	private GossipClusterService node(TestCluster cluster, NodeName name, GossipListener listener) {
		GossipClusterService node = cluster.linkedNode(name.value(),
				(builder) -> builder.interval(INTERVAL)
					.listener(listener)
					.links((links) -> links.setCookie(CookieChoice.OPEN_CLUSTER)));
		node.getMessenger().register("sink", (message) -> {
			this.received.addAndGet(((byte[]) message.body()).length);
			return null;
		});
		return node;
	}

	/**
	 * Relay one connection, limited to {@link #BYTES_PER_SECOND} in each direction.
	 */
	private static void relay(ServerSocket wire, int port) {
		try (Socket near = wire.accept(); Socket far = new Socket()) {
			far.setReceiveBufferSize(64 * 1024);
			far.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
			Thread back = new Thread(() -> copyThrottled(far, near), "wire back");
			back.start();
			copyThrottled(near, far);
			back.join();
		}
		catch (IOException | InterruptedException ex) {
			// The test has closed the socket
		}
	}

	private static void copyThrottled(Socket from, Socket to) {
		try {
			InputStream input = from.getInputStream();
			OutputStream output = to.getOutputStream();
			byte[] bytes = new byte[16 * 1024];
			long nextWriteAt = System.nanoTime();
			for (int read = input.read(bytes); read >= 0; read = input.read(bytes)) {
				nextWriteAt = Math.max(nextWriteAt, System.nanoTime()) + read * 1_000_000_000L / BYTES_PER_SECOND;
				while (System.nanoTime() < nextWriteAt) {
					LockSupport.parkNanos(nextWriteAt - System.nanoTime());
				}
				output.write(bytes, 0, read);
			}
			to.shutdownOutput();
		}
		catch (IOException ex) {
			// The connection has closed
		}
	}

	private static ConditionFactory await(int seconds) {
		return Awaitility.await().atMost(Duration.ofSeconds(seconds)).pollInterval(Duration.ofMillis(10));
	}

}
