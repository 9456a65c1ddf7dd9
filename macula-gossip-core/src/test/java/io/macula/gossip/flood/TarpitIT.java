package io.macula.gossip.flood;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.service.config.CookieChoice;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.LoopbackAliases;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.WireScript;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that real nodes still link while a tarpit is on the network. A tarpit is a host
 * that announces hundreds of fake nodes, accepts connections and never responds. The
 * cluster has no secret, so the real nodes accept these announcements and dial the
 * tarpit.
 */
@Tag("slow")
@Tag("alone")
@Timeout(90)
@Requires(LoopbackAliases.class)
class TarpitIT {

	private static final int NAMES = 300;

	private static final NodeName A = NodeName.of("a@127.0.0.1");

	private static final NodeName B = NodeName.of("b@127.0.0.1");

	private final List<Socket> acceptedSockets = Collections.synchronizedList(new ArrayList<>());

	private final CountDownLatch testFinished = new CountDownLatch(1);

	@Test
	void unresponsiveHostShouldNotPreventOtherNodesFromLinking() throws Exception {
		try (TestCluster cluster = new TestCluster();
				WireScript script = new WireScript(cluster.epmdPort());
				ServerSocket tarpit = new ServerSocket(0, NAMES, InetAddress.getByName("127.0.0.2"))) {
			GossipClusterService a = node(cluster, A);
			a.start();
			Awaitility.await().until(() -> a.getAnnouncementCount(AnnouncementResult.SENT) > 0);
			for (int i = 0; i < NAMES; i++) {
				script.register("tar" + i, tarpit.getLocalPort());
			}
			Thread accepting = new Thread(() -> accept(tarpit), "tarpit");
			Thread flooding = new Thread(() -> flood(cluster.port()), "flood");
			accepting.start();
			flooding.start();
			try {
				Awaitility.await().until(() -> this.acceptedSockets.size() >= 8);
				GossipClusterService b = node(cluster, B);
				b.start();
				awaitLink(a, b);
				b.stop();
				Awaitility.await().until(() -> !a.getConnected().contains(B));
				b.start();
				awaitLink(a, b);
				assertThat(a.getConnected()).containsExactly(B);
			}
			finally {
				this.testFinished.countDown();
				flooding.join();
			}
			tarpit.close();
			accepting.join();
		}
		finally {
			for (Socket socket : this.acceptedSockets) {
				socket.close();
			}
		}
	}

	/**
	 * Assert that the two real nodes link within ten seconds. A dial to the tarpit lasts
	 * a minute, so the assertion fails if a node waits for such a dial to end.
	 */
	private static void awaitLink(GossipClusterService a, GossipClusterService b) {
		Awaitility.await()
			.atMost(Duration.ofSeconds(10))
			.until(() -> a.getConnected().contains(B) && b.getConnected().contains(A));
	}

	private GossipClusterService node(TestCluster cluster, NodeName name) {
		return cluster.linkedNode(name.value(), (builder) -> builder.links((links) -> {
			links.setCookie(CookieChoice.OPEN_CLUSTER);
			links.setConnectTimeout(Duration.ofMinutes(1));
		}));
	}

	private void accept(ServerSocket tarpit) {
		try {
			while (true) {
				this.acceptedSockets.add(tarpit.accept());
			}
		}
		catch (IOException ex) {
			// The test has closed the socket
		}
	}

	private void flood(int port) {
		try (DatagramChannel sender = Loopback.openSender("127.0.0.2")) {
			do {
				for (int i = 0; i < NAMES; i++) {
					Loopback.send(sender, port,
							("MACULA_GOSSIP:tar" + i + "@127.0.0.2").getBytes(StandardCharsets.UTF_8));
				}
			}
			while (!this.testFinished.await(200, TimeUnit.MILLISECONDS));
		}
		catch (IOException | InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
