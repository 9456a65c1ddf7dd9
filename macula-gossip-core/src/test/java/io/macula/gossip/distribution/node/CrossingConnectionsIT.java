package io.macula.gossip.distribution.node;

import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.Destination;
import io.macula.gossip.testing.BeamNode;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.Relay;
import io.macula.gossip.testing.RequiresBeam;
import io.macula.gossip.testing.WireScript;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests two nodes that connect to each other at the same time. Relays between the nodes
 * delay the traffic, so both handshakes start before either node gets a response. Exactly
 * one connection must become the link, and neither node may be reported down. The
 * "lesser" node is the node whose name sorts first.
 */
@Timeout(60)
class CrossingConnectionsIT {

	private static final NodeName GREATER = NodeName.of("m@127.0.0.1");

	private static final NodeName LESSER = NodeName.of("a@127.0.0.1");

	/**
	 * How long a test leaves a connection attempt unanswered. After this delay, the
	 * dialling node treats its attempt as stalled. It then accepts a connection from the
	 * other node.
	 */
	private static final long STUCK_NANOS = TimeUnit.MILLISECONDS.toNanos(600);

	private static final long WAITED_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	private int epmdPort;

	private TestNode greater;

	private Relay fromLesser;

	@BeforeEach
	void start() throws Exception {
		this.epmdPort = Loopback.freePort();
		this.greater = start(GREATER);
		this.fromLesser = new Relay(this.greater.node().port());
		this.fromLesser.there().open();
	}

	private TestNode start(NodeName name) throws Exception {
		return TestNode.start(this.epmdPort, name.value(),
				(options) -> options.links((links) -> links.setConnectTimeout(Duration.ofSeconds(15))));
	}

	@AfterEach
	void stop() throws Exception {
		this.fromLesser.close();
		this.greater.close();
	}

	@Test
	void whenNodeWithLowerNameGetsItsResponseFirstShouldFormOneLink() throws Exception {
		try (TestNode lesser = start(LESSER); Relay fromGreater = new Relay(lesser.node().port())) {
			cross(lesser, fromGreater);
			this.fromLesser.back().open();
			assertThatBothAreUpOnce(lesser);
		}
	}

	@Test
	void whenNodeWithHigherNameGetsItsResponseFirstShouldFormOneLink() throws Exception {
		try (TestNode lesser = start(LESSER); Relay fromGreater = new Relay(lesser.node().port())) {
			cross(lesser, fromGreater);
			fromGreater.back().open();
			long answered = System.nanoTime();
			Awaitility.await("200 ms have passed, so the node has had time to process the handshake response")
				.until(() -> System.nanoTime() - answered > WAITED_NANOS);
			this.fromLesser.back().open();
			assertThatBothAreUpOnce(lesser);
			fromGreater.there().awaitEnd();
		}
	}

	@Test
	void whenOneOfTwoSimultaneousConnectionsStallsShouldUseTheOther() throws Exception {
		try (TestNode lesser = start(LESSER); Relay fromGreater = new Relay(lesser.node().port())) {
			cross(lesser, fromGreater);
			fromGreater.back().open();
			assertThatBothAreUpOnce(lesser);
		}
	}

	@Test
	void whenOneOfTwoSimultaneousConnectionsBreaksShouldUseTheOther() throws Exception {
		try (TestNode lesser = start(LESSER); Relay fromGreater = new Relay(lesser.node().port())) {
			cross(lesser, fromGreater);
			fromGreater.back().open();
			this.fromLesser.close();
			assertThatBothAreUpOnce(lesser);
		}
	}

	@Test
	@RequiresBeam
	void connectionFromJavaShouldBecomeTheLinkWhenErlangAbandonsItsOwnAttempt() throws Exception {
		int otherEpmdPort = Loopback.freePort();
		try (TestNode epmd = TestNode.start(otherEpmdPort, "epmd@127.0.0.1");
				WireScript script = new WireScript(otherEpmdPort);
				BeamNode beam = BeamNode.start(otherEpmdPort, "-name", LESSER.value(), "-start_epmd", "false")) {
			script.register("m", this.fromLesser.port());
			try (Relay fromGreater = new Relay(script.portOf("a"))) {
				startStuckDialFromGreater(fromGreater);
				beam.eval("is_pid(spawn(fun() -> net_kernel:connect_node('m@127.0.0.1') end))");
				this.fromLesser.back().awaitBytes();
				fromGreater.there().open();
				fromGreater.back().awaitBytes();
				this.fromLesser.back().open();
				fromGreater.back().open();
				assertThat(this.greater.next()).isEqualTo("up a@127.0.0.1 visible");
				// Erlang's connection has ended, so the ping can only use Java's
				this.fromLesser.there().awaitEnd();
				this.fromLesser.close();
				assertThat(beam.eval("net_adm:ping('m@127.0.0.1')")).isEqualTo("pong");
				assertThat(this.greater.node().probe(LESSER)).isTrue();
				assertThat(this.greater.next()).isEqualTo("alive a@127.0.0.1");
			}
		}
	}

	/**
	 * Make both nodes connect to each other. Each connection passes through a relay. When
	 * this method returns, both nodes have responded to the first handshake message, and
	 * the relays are holding back both responses.
	 */
	private void cross(TestNode lesser, Relay fromGreater) throws Exception {
		startStuckDialFromGreater(fromGreater);
		lesser.node().connect(GREATER, Destination.at(InetAddress.getLoopbackAddress(), this.fromLesser.port(), 0));
		this.fromLesser.back().awaitBytes();
		fromGreater.there().open();
		fromGreater.back().awaitBytes();
	}

	private void startStuckDialFromGreater(Relay relay) throws Exception {
		this.greater.node().connect(LESSER, Destination.at(InetAddress.getLoopbackAddress(), relay.port(), 0));
		relay.there().awaitBytes();
		long nameSentAt = System.nanoTime();
		Awaitility
			.await("the connection attempt has been unanswered for 600 ms, so the dialling node treats it as stalled")
			.until(() -> System.nanoTime() - nameSentAt > STUCK_NANOS);
	}

	private void assertThatBothAreUpOnce(TestNode lesser) throws Exception {
		assertThat(this.greater.next()).isEqualTo("up a@127.0.0.1 hidden");
		assertThat(lesser.next()).isEqualTo("up m@127.0.0.1 hidden");
		assertThat(lesser.node().probe(GREATER)).isTrue();
		assertThat(lesser.next()).isEqualTo("alive m@127.0.0.1");
		assertThat(this.greater.events().isEmpty()).isTrue();
		assertThat(lesser.events().isEmpty()).isTrue();
	}

}
