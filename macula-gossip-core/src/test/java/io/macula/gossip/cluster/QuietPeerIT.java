package io.macula.gossip.cluster;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.testing.BeamNode;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.RequiresBeam;
import io.macula.gossip.testing.Stopwatch;
import io.macula.gossip.testing.WireScript;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for failure detection when a linked node does not answer liveness probes. A node
 * is probed only if it has sent a UDP announcement. A node that has never sent an
 * announcement stays up as long as it sends keep-alive frames (Erlang's ticks).
 */
@Tag("slow")
@Tag("timed")
@Timeout(60)
class QuietPeerIT {

	private static final NodeName QUIET = NodeName.of("quiet@127.0.0.1");

	private static final String COOKIE = "epmdtests";

	private static final Duration TICK_TIME = Duration.ofSeconds(4);

	/**
	 * Time between two keep-alive frames from the fake remote node. This time is longer
	 * than the timeout of a liveness probe. If the local node sends a probe by mistake,
	 * the probe therefore times out and the test fails.
	 */
	private static final Duration BETWEEN_TICKS = TestCluster.INTERVAL.multipliedBy(7);

	private final TestCluster cluster = new TestCluster();

	private final TestCluster.Recorder recorder = new TestCluster.Recorder();

	private final WireScript script = new WireScript(this.cluster.epmdPort());

	private final CountDownLatch stopTicking = new CountDownLatch(1);

	private final AtomicInteger ticks = new AtomicInteger();

	private final StringBuffer received = new StringBuffer();

	private GossipClusterService node;

	@BeforeEach
	void start() {
		this.node = this.cluster.linkedNode("node@127.0.0.1",
				(builder) -> builder.listener(this.recorder).links((links) -> {
					links.setCookie(COOKIE);
					links.setTickTime(TICK_TIME);
				}));
		this.node.start();
		Awaitility.await().until(() -> this.node.getStatus().problems().isEmpty());
	}

	@AfterEach
	void close() throws Exception {
		this.stopTicking.countDown();
		this.script.close();
		this.cluster.close();
	}

	@Test
	void nodeThatSendsNoAnnouncementsShouldStayUpUntilItsKeepAlivesStop() throws Exception {
		Thread ticking = link();
		await().until(() -> this.ticks.get() == 5);
		assertThat(this.recorder.events).containsExactly("NodeDiscoveredEvent " + QUIET, "NodeUpEvent " + QUIET);
		Stopwatch silent = Stopwatch.start();
		this.stopTicking.countDown();
		await().until(() -> this.recorder.events.size() == 3);
		silent.printElapsed("The node that stopped sending ticks was reported as down");
		assertThat(this.recorder.events).endsWith("NodeDownEvent " + QUIET + " LINK_CLOSED");
		assertThat(this.received).doesNotContain("macula_gossip_nobody");
		ticking.join();
	}

	@Test
	void nodeThatStopsAnnouncingAndIgnoresProbesShouldBeReportedDown() throws Exception {
		Thread ticking = link();
		try (DatagramChannel sender = Loopback.openSender()) {
			Loopback.send(sender, this.cluster.port(), ("MACULA_GOSSIP:" + QUIET).getBytes(StandardCharsets.UTF_8));
		}
		await().until(() -> this.recorder.events.size() == 3);
		assertThat(this.recorder.events).endsWith("NodeDownEvent " + QUIET + " UNRESPONSIVE");
		this.stopTicking.countDown();
		ticking.join();
		assertThat(this.received).contains("macula_gossip_nobody");
	}

	@Test
	@RequiresBeam
	void erlangNodeThatSendsNoAnnouncementsShouldStayUpWithoutBeingProbed() throws Exception {
		try (BeamNode beam = BeamNode.start(this.cluster.epmdPort(), "-name", QUIET.value(), "-kernel", "net_ticktime",
				"4")) {
			assertThat(beam.eval("net_adm:ping('node@127.0.0.1')")).isEqualTo("pong");
			await().until(() -> this.node.getConnected().contains(QUIET));
			assertThat(beam.eval("register(macula_gossip_nobody, self())")).isEqualTo("true");
			Awaitility.await()
				.during(TICK_TIME)
				.atMost(Duration.ofSeconds(20))
				.until(() -> this.recorder.events.size() == 2);
			assertThat(beam.eval("process_info(self(), monitored_by)")).isEqualTo("{monitored_by,[]}");
		}
		await().until(() -> this.recorder.events.size() == 3);
		assertThat(this.recorder.events).endsWith("NodeDownEvent " + QUIET + " LINK_CLOSED");
	}

	private Thread link() throws IOException {
		Socket link = this.script.link(this.script.portOf("node"), QUIET.value(), COOKIE);
		Thread reading = new Thread(() -> read(link), "quiet reader");
		Thread ticking = new Thread(() -> tick(link), "quiet");
		reading.start();
		ticking.start();
		await().until(() -> this.node.getConnected().contains(QUIET));
		return ticking;
	}

	private void tick(Socket link) {
		try {
			do {
				link.getOutputStream().write(new byte[4]);
				this.ticks.incrementAndGet();
			}
			while (!this.stopTicking.await(BETWEEN_TICKS.toMillis(), TimeUnit.MILLISECONDS));
		}
		catch (IOException | InterruptedException ex) {
			// Stop sending keep-alive frames: the link is closed or the test is over
		}
	}

	private void read(Socket link) {
		try {
			DataInputStream input = new DataInputStream(link.getInputStream());
			while (true) {
				byte[] frame = input.readNBytes(input.readInt());
				this.received.append(new String(frame, StandardCharsets.ISO_8859_1));
			}
		}
		catch (IOException ex) {
			// The link is closed
		}
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(10));
	}

}
