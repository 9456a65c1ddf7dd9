package io.macula.gossip.distribution.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.Destination;
import io.macula.gossip.distribution.DistributionLimits;
import io.macula.gossip.distribution.handshake.AcceptingHandshake;
import io.macula.gossip.distribution.handshake.Challenges;
import io.macula.gossip.distribution.handshake.Deadline;
import io.macula.gossip.distribution.handshake.DistributionFlags;
import io.macula.gossip.distribution.handshake.HandshakeNode;
import io.macula.gossip.distribution.handshake.HandshakeStatus;
import io.macula.gossip.distribution.link.Connection;
import io.macula.gossip.distribution.tls.LinkEncryption;
import io.macula.gossip.testing.Loopback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Dialer}.
 */
@Timeout(30)
class DialerTests {

	private static final InetAddress HOST = InetAddress.getLoopbackAddress();

	private final BlockingQueue<NodeName> dialled = new LinkedBlockingQueue<>();

	private final List<ServerSocket> servers = new ArrayList<>();

	@AfterEach
	void close() throws Exception {
		for (ServerSocket server : this.servers) {
			server.close();
		}
	}

	@Test
	void whenRemoteNodeIsExpectedToOpenTheConnectionShouldDialThatNodeLast() throws Exception {
		DistributionLimits limits = DistributionLimits.defaults();
		DistributionLimits one = new DistributionLimits(limits.frameBytes(), limits.queuedFrames(),
				limits.queuedBytes(), limits.incomingBytes(), limits.outgoingBytes(), limits.links(), 1,
				limits.accepting(), limits.mailbox(), limits.calls());
		try (TestNode node = TestNode.start(Loopback.freePort(), "n0@127.0.0.1", (options) -> options.limits(one));
				ServerSocket silent = new ServerSocket(0, 50, HOST)) {
			node.node().connect(NodeName.of("silent@127.0.0.1"), Destination.at(HOST, silent.getLocalPort(), 0));
			Socket held = silent.accept();
			NodeName waiting = NodeName.of("waiting@127.0.0.1");
			node.node().connect(waiting, Destination.at(HOST, listen(waiting), 0));
			Map<NodeName, Destination> others = new LinkedHashMap<>();
			for (int i = 1; i <= 12; i++) {
				NodeName other = NodeName.of("n" + i + "@127.0.0.1");
				others.put(other, Destination.at(HOST, listen(other), 0));
			}
			List<NodeName> first = new ArrayList<>();
			List<NodeName> second = new ArrayList<>();
			others.forEach((other, destination) -> {
				assertThat(HeadStart.connectsFirst(other, node.name()))
					.as("for any two nodes, connectsFirst() chooses exactly one node to open the connection")
					.isNotEqualTo(HeadStart.connectsFirst(node.name(), other));
				(HeadStart.connectsFirst(other, node.name()) ? second : first).add(other);
				node.node().connect(other, destination);
			});
			assertThat(first).isNotEmpty();
			assertThat(second).isNotEmpty();
			held.close();
			assertThat(next(1)).containsExactly(waiting);
			assertThat(next(first.size())).isEqualTo(first);
			assertThat(next(second.size())).containsExactlyInAnyOrderElementsOf(second);
		}
	}

	@Test
	void whenAConnectionFromTheHostNeverFinishesItsHandshakeShouldStillDial() throws Exception {
		NodeName name = NodeName.of("other@127.0.0.1");
		try (TestNode node = TestNode.start(Loopback.freePort(), "n0@127.0.0.1", TestNode.Options::encrypted);
				Socket pending = new Socket(HOST, node.node().port())) {
			node.node().connect(name, Destination.at(HOST, listen(name), 0).encrypting(true));
			assertThat(next(1)).containsExactly(name);
		}
	}

	@Test
	void whenANodeWithTheSameKeyStopsDuringTheHandshakeShouldNotBlameTheCookie() throws Exception {
		NodeName name = NodeName.of("stopping@127.0.0.1");
		LinkEncryption encryption = new LinkEncryption(List.of(TestNode.COOKIE), false);
		encryption.prepare();
		try (TestNode node = TestNode.start(Loopback.freePort(), "n0@127.0.0.1", TestNode.Options::encrypted);
				ServerSocket server = new ServerSocket(0, 50, HOST)) {
			node.node().connect(name, Destination.at(HOST, server.getLocalPort(), 0).encrypting(true));
			try (Connection connection = Connection.accepted(server.accept(), null, encryption)) {
				AcceptingHandshake handshake = new AcceptingHandshake(
						connection.handshakeChannel(Deadline.after(Duration.ofSeconds(20))),
						new HandshakeNode(name, DistributionFlags.ours(false), 1, null), List.of(TestNode.COOKIE),
						new Challenges());
				handshake.readName();
				handshake.answer(HandshakeStatus.OK);
				handshake.challenge();
			}
			assertThat(node.next()).contains(name.value(), "challenge acknowledgement").doesNotContain("cookie");
		}
	}

	/**
	 * Start a fake node and return its port. The fake node accepts one connection, adds
	 * its name to {@link #dialled}, and closes the connection.
	 */
	private int listen(NodeName name) throws IOException {
		ServerSocket server = new ServerSocket(0, 50, HOST);
		this.servers.add(server);
		Thread thread = new Thread(() -> {
			try (Socket socket = server.accept()) {
				this.dialled.add(name);
			}
			catch (IOException ex) {
				// The server socket was closed at the end of the test
			}
		}, "listening for " + name);
		thread.start();
		return server.getLocalPort();
	}

	private List<NodeName> next(int number) throws InterruptedException {
		List<NodeName> names = new ArrayList<>();
		for (int i = 0; i < number; i++) {
			names.add(this.dialled.poll(10, TimeUnit.SECONDS));
		}
		return names;
	}

}
