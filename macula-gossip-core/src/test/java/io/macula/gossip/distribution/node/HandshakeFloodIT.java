package io.macula.gossip.distribution.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.macula.gossip.distribution.DistributionLimits;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a node that is flooded with connections that never complete the handshake.
 */
@Tag("slow")
class HandshakeFloodIT {

	private static final String NAME = "x@127.0.0.1";

	/**
	 * Limits that allow four concurrent incoming handshakes.
	 */
	private static final DistributionLimits LIMITS = new DistributionLimits(1024 * 1024, 100, 1024 * 1024, 1024 * 1024,
			8 * 1024 * 1024, 10, 4, 4, 10, 10);

	private int epmdPort;

	@BeforeEach
	void choosePort() throws Exception {
		this.epmdPort = Loopback.freePort();
	}

	@Test
	void floodOfIdleConnectionsShouldNotPreventANodeFromLinking() throws Exception {
		List<RawLink> flood = new ArrayList<>();
		try (TestNode a = start((options) -> options.limits(LIMITS))) {
			for (int i = 0; i < 30; i++) {
				flood.add(RawLink.connect(a.node().port()));
			}
			try (TestNode b = TestNode.start(this.epmdPort, "b@127.0.0.1")) {
				Awaitility.await("node b can link to node a during a flood of idle connections").until(() -> {
					b.connect("a@127.0.0.1");
					return b.next().startsWith("up a@127.0.0.1");
				});
				assertThat(flood).filteredOn(RawLink::isOpen)
					.as("no more idle connections stay open than the handshake limit allows")
					.hasSizeBetween(1, LIMITS.accepting());
				assertThat(a.node().droppedHandshakes())
					.as("every idle connection beyond the handshake limit counts as dropped")
					.isGreaterThanOrEqualTo(30 - LIMITS.accepting());
			}
		}
		finally {
			for (RawLink link : flood) {
				link.close();
			}
		}
	}

	@Test
	void whenManyShortConnectionsArriveShouldReuseHandshakeThreads() throws Exception {
		List<Thread> threads = Collections.synchronizedList(new ArrayList<>());
		try (TestNode a = start((options) -> options.limits(LIMITS).links((links) -> links.useThreads((task) -> {
			Thread thread = new Thread(task);
			threads.add(thread);
			return thread;
		})))) {
			for (int i = 0; i < 100; i++) {
				try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), a.node().port())) {
					socket.shutdownOutput();
					assertThat(socket.getInputStream().read())
						.as("the node closes the connection if the client stops sending mid-handshake")
						.isEqualTo(-1);
				}
			}
			assertThat(threads).filteredOn((thread) -> thread.getName().startsWith("gossip-handshake"))
				.hasSizeBetween(1, 10);
		}
	}

	/**
	 * Each connection in this test claims the name of a node that is already linked. The
	 * thread that handles such a connection waits to see whether the existing link still
	 * responds. If the node closes the connection to make room for a newer one, that
	 * thread must stop waiting.
	 */
	@Test
	void connectionsThatReuseTheNameOfALinkedNodeShouldNotLeakThreads() throws Exception {
		List<Thread> threads = Collections.synchronizedList(new ArrayList<>());
		List<RawLink> claims = new ArrayList<>();
		try (TestNode a = start((options) -> options.limits(LIMITS).links((links) -> links.useThreads((task) -> {
			Thread thread = new Thread(task);
			threads.add(thread);
			return thread;
		}))); RawLink silent = open(a)) {
			assertThat(a.next()).startsWith("up " + NAME);
			for (int i = 0; i < 20; i++) {
				Awaitility.await("the node accepts a new connection for a handshake").until(() -> {
					RawLink claim = RawLink.connect(a.node().port());
					claims.add(claim);
					return isAdmitted(claim);
				});
			}
			assertThat(threads).filteredOn((thread) -> thread.getName().startsWith("gossip-handshake"))
				.hasSizeBetween(1, 2 * LIMITS.accepting());
		}
		finally {
			for (RawLink claim : claims) {
				claim.close();
			}
		}
	}

	private static boolean isAdmitted(RawLink claim) throws IOException {
		try {
			claim.sendName(NAME, 78);
			return claim.isOpen();
		}
		catch (SocketException ex) {
			// The node closed the connection before the test could send a node name
			return false;
		}
	}

	@Test
	void nodeShouldAcceptConnectionsAgainAfterRunningOutOfThreads() throws Exception {
		AtomicBoolean exhausted = new AtomicBoolean();
		try (TestNode a = start((options) -> options.limits(LIMITS).links((links) -> links.useThreads((task) -> {
			if (exhausted.get()) {
				throw new OutOfMemoryError("unable to create native thread");
			}
			return new Thread(task);
		})))) {
			exhausted.set(true);
			for (int i = 0; i < 5; i++) {
				try (RawLink refused = RawLink.connect(a.node().port())) {
					assertThat(refused.isEnded()).isTrue();
				}
			}
			exhausted.set(false);
			try (RawLink link = open(a)) {
				assertThat(a.next()).startsWith("up " + NAME);
			}
			assertThat(a.node().droppedHandshakes()).as("no handshake is dropped once threads are available again")
				.isZero();
		}
	}

	private TestNode start(Consumer<TestNode.Options> change) throws Exception {
		return TestNode.start(this.epmdPort, "a@127.0.0.1", change);
	}

	private static RawLink open(TestNode node) throws Exception {
		return RawLink.open(node.node().port(), NAME, 77, node.name());
	}

}
