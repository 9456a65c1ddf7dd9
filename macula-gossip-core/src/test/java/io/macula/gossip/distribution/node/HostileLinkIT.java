package io.macula.gossip.distribution.node;

import java.io.DataInputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.Cookies;
import io.macula.gossip.distribution.Destination;
import io.macula.gossip.distribution.DistributionLimits;
import io.macula.gossip.distribution.epmd.EpmdClient;
import io.macula.gossip.distribution.epmd.EpmdNode;
import io.macula.gossip.distribution.epmd.EpmdRegistration;
import io.macula.gossip.distribution.handshake.Cookie;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.LoopbackAliases;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Seed;
import io.macula.gossip.testing.WireScript;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests how a node handles remote nodes that send too many messages, stop responding or
 * send malformed frames.
 */
@Timeout(60)
class HostileLinkIT {

	private static final int SEED = Seed.of(HostileLinkIT.class);

	private static final String NAME = "x@127.0.0.1";

	private static final DistributionLimits LIMITS = new DistributionLimits(1024 * 1024, 100, 1024 * 1024, 1024 * 1024,
			8 * 1024 * 1024, 10, 4, 4, 10, 10);

	private int epmdPort;

	@BeforeEach
	void choosePort() throws Exception {
		this.epmdPort = Loopback.freePort();
	}

	@ParameterizedTest
	@CsvSource({ "0000000144, 'type is 68'", "00000001 70, 'Malformed term at byte 0'",
			"00000003 708361, 'Malformed term at byte 2'", "00000004 70836101, 'does not begin with a control tuple'",
			"00000006 708368016102, 'operation 2 has 1 elements'" })
	void whenFrameIsMalformedShouldCloseLinkWithReason(String hex, String expectedMessage) throws Exception {
		try (TestNode a = start((options) -> options.limits(LIMITS)); RawLink link = open(a)) {
			link.output().write(HexFormat.of().parseHex(hex.replace(" ", "")));
			assertThat(a.next()).startsWith("up");
			assertThat(a.next()).startsWith("down x@127.0.0.1: ").contains(expectedMessage);
			assertThat(link.isEnded()).isTrue();
		}
	}

	@RepeatedTest(50)
	void whenFrameContainsRandomBytesShouldCloseLink(RepetitionInfo repetition) throws Exception {
		Random random = new Random(SEED + repetition.getCurrentRepetition());
		try (TestNode a = start((options) -> options.limits(LIMITS)); RawLink link = open(a)) {
			byte[] noise = new byte[1 + random.nextInt(1000)];
			random.nextBytes(noise);
			noise[0] = 112;
			noise[1 % noise.length] = (byte) 131;
			link.output().writeInt(noise.length);
			link.output().write(noise);
			link.close();
			assertThat(a.next()).as("the remote node is reported up (seed %d)", SEED).startsWith("up");
			assertThat(a.next()).as("the remote node is reported down after sending random bytes (seed %d)", SEED)
				.startsWith("down x@127.0.0.1: ");
		}
	}

	@Test
	void linkShouldCloseWhenTheRemoteNodeDoesNotAnswerKeepAlives() throws Exception {
		try (TestNode a = start((options) -> options.links((links) -> links.setTickTime(Duration.ofMillis(400))));
				RawLink link = open(a)) {
			assertThat(a.next()).startsWith("up");
			DataInputStream input = link.input();
			assertThat(input.readInt()).isZero();
			assertThat(input.readInt()).isZero();
			assertThat(a.next()).startsWith("down x@127.0.0.1: ").contains("received for 400 ms");
		}
	}

	@Test
	void nodeShouldAnswerAKeepAliveImmediately() throws Exception {
		try (TestNode a = start((options) -> options.links((links) -> links.setTickTime(Duration.ofHours(1))));
				RawLink link = open(a)) {
			assertThat(a.next()).startsWith("up");
			link.output().writeInt(0);
			assertThat(link.input().readInt()).isZero();
		}
	}

	@Test
	void linkShouldStayUpWhenTheRemoteNodeSendsOnlyKeepAlives() throws Exception {
		try (TestNode a = start((options) -> options.links((links) -> links.setTickTime(Duration.ofMillis(1200))));
				RawLink link = open(a)) {
			assertThat(a.next()).startsWith("up");
			DataInputStream input = link.input();
			for (int i = 0; i < 8; i++) {
				assertThat(input.readInt()).isZero();
				link.output().writeInt(0);
			}
			assertThat(a.events().isEmpty()).isTrue();
		}
	}

	@Test
	void concurrentDialsToAnUnresponsiveHostShouldBeLimited() throws Exception {
		try (ServerSocket silent = new ServerSocket(Loopback.freePort(), 50, InetAddress.getLoopbackAddress());
				TestNode a = start((options) -> options.limits(LIMITS)
					.links((links) -> links.setConnectTimeout(Duration.ofMillis(1000))))) {
			EpmdClient epmd = new EpmdClient("127.0.0.1", this.epmdPort, Duration.ofSeconds(1), Duration.ofSeconds(1));
			List<EpmdRegistration> registrations = new ArrayList<>();
			for (int i = 0; i < 6; i++) {
				registrations.add(epmd.register(new EpmdNode("s" + i, silent.getLocalPort(), false)));
				a.connect("s" + i + "@127.0.0.1");
			}
			List<Socket> accepted = new ArrayList<>();
			for (int i = 0; i < 2; i++) {
				accepted.add(silent.accept());
			}
			silent.setSoTimeout(250);
			assertThatExceptionOfType(SocketTimeoutException.class)
				.as("the node makes at most two concurrent connection attempts to the same host")
				.isThrownBy(silent::accept);
			for (int i = 0; i < 6; i++) {
				assertThat(a.next()).matches("failed s\\d@127\\.0\\.0\\.1: no link within 1000 ms.*");
			}
			registrations.forEach(EpmdRegistration::close);
		}
	}

	@Test
	@Requires(LoopbackAliases.class)
	void hangingDialsToUnknownNodesShouldNotBlockADialToAKnownNode() throws Exception {
		try (ServerSocket silent = new ServerSocket(Loopback.freePort());
				TestNode a = start((options) -> options.limits(LIMITS)
					.links((links) -> links.setConnectTimeout(Duration.ofMillis(3000))))) {
			silent.setSoTimeout(15_000);
			for (int i = 1; i <= 6; i++) {
				connect(a, "127.0.0." + (1 + i % 3), silent.getLocalPort(), i, false);
			}
			List<Socket> accepted = new ArrayList<>();
			for (int i = 0; i < 3; i++) {
				accepted.add(silent.accept());
			}
			silent.setSoTimeout(250);
			assertThatExceptionOfType(SocketTimeoutException.class)
				.as("at most three concurrent connection attempts go to nodes that were never linked")
				.isThrownBy(silent::accept);
			assertThat(accepted).extracting(Socket::getLocalAddress)
				.as("the three concurrent connection attempts go to three different hosts")
				.doesNotHaveDuplicates();
			connect(a, "127.0.0.4", silent.getLocalPort(), 7, true);
			connect(a, "127.0.0.5", silent.getLocalPort(), 8, true);
			silent.setSoTimeout(2000);
			accepted.add(silent.accept());
			silent.setSoTimeout(250);
			assertThatExceptionOfType(SocketTimeoutException.class).as("at most four connection attempts run at once")
				.isThrownBy(silent::accept);
		}
	}

	private static void connect(TestNode from, String host, int port, int number, boolean known) throws Exception {
		Destination destination = Destination.at(InetAddress.getByName(host), port, 0).known(known);
		from.node().connect(NodeName.of("s" + number + "@" + host), destination);
	}

	@Test
	@Requires(LoopbackAliases.class)
	void dialShouldUseTheGivenAddressInsteadOfResolvingTheHostName() throws Exception {
		InetAddress checked = InetAddress.getByName("127.0.0.3");
		try (ServerSocket resolvedServer = new ServerSocket(Loopback.freePort(), 50, InetAddress.getLoopbackAddress());
				ServerSocket verifiedServer = new ServerSocket(resolvedServer.getLocalPort(), 50, checked);
				TestNode a = start((options) -> {
				})) {
			a.node().connect(NodeName.of("s@localhost"), Destination.at(checked, verifiedServer.getLocalPort(), 0));
			verifiedServer.setSoTimeout(15_000);
			verifiedServer.accept().close();
			assertThat(a.next()).startsWith("failed s@localhost: ");
			resolvedServer.setSoTimeout(1);
			assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(resolvedServer::accept);
		}
	}

	@Test
	void duplicateConnectionShouldNotReplaceAResponsiveLink() throws Exception {
		try (TestNode a = start((options) -> {
		}); TestNode b = TestNode.start(this.epmdPort, "b@127.0.0.1")) {
			b.connect("a@127.0.0.1");
			assertThat(b.next()).startsWith("up a@127.0.0.1");
			assertThat(a.next()).startsWith("up b@127.0.0.1");
			long incarnation = a.events().incarnation();
			assertThatIOException()
				.isThrownBy(() -> RawLink.open(a.node().port(), "b@127.0.0.1", incarnation, a.name()));
			assertThat(b.node().probe(a.name())).isTrue();
			assertThat(b.next()).isEqualTo("alive a@127.0.0.1");
			assertThat(a.events().isEmpty()).as("the refused connection does not close or replace the existing link")
				.isTrue();
		}
	}

	@Test
	void openClusterShouldRefuseANodeWhoseNameDoesNotMatchItsSourceAddress() throws Exception {
		try (TestNode a = start(TestNode.Options::open)) {
			assertThatIOException()
				.isThrownBy(() -> RawLink.open(a.node().port(), "billing-17@10.9.8.7", 77, a.name()));
			assertThat(a.next()).startsWith("refused billing-17@10.9.8.7 NOT_ALLOWED: ")
				.contains("from 127.0.0.1", "its host is 10.9.8.7", "macula.gossip.secret");
			try (RawLink link = open(a)) {
				assertThat(a.next()).startsWith("up " + NAME);
			}
		}
	}

	@Test
	void nodeShouldNotDialWithACookieReservedForIncomingConnections() throws Exception {
		try (TestNode a = start((options) -> options
			.cookies(new Cookies(List.of(Cookie.of("known")), List.of(Cookie.of("from-a-file")))));
				WireScript script = new WireScript(this.epmdPort)) {
			ServerSocket evil = script.listenAs("evil");
			a.connect("evil@127.0.0.1");
			Socket dialler = evil.accept();
			byte[] name = WireScript.read(dialler);
			WireScript.write(dialler, "sok".getBytes(StandardCharsets.US_ASCII));
			byte[] expected = "evil@127.0.0.1".getBytes(StandardCharsets.US_ASCII);
			WireScript.write(dialler,
					ByteBuffer.allocate(19 + expected.length)
						.put((byte) 'N')
						.put(name, 1, Long.BYTES)
						.putInt(4711)
						.putInt(77)
						.putShort((short) expected.length)
						.put(expected)
						.array());
			assertThat(Arrays.copyOfRange(WireScript.read(dialler), 5, 21)).isEqualTo(Cookie.of("known").digest(4711));
			dialler.close();
			assertThat(a.next()).startsWith("failed evil@127.0.0.1: ");
			evil.setSoTimeout(1);
			assertThatExceptionOfType(SocketTimeoutException.class)
				.as("the node does not retry with the cookie that is meant only for incoming connections")
				.isThrownBy(evil::accept);
		}
	}

	@Test
	void whenHandlerMailboxIsFullShouldDropMessagesAndRefuseCalls() throws Exception {
		List<Runnable> pendingTasks = new ArrayList<>();
		try (TestNode a = start((options) -> options.limits(LIMITS).handlers(pendingTasks::add));
				TestNode b = TestNode.start(this.epmdPort, "b@127.0.0.1")) {
			a.node().register("slow", (message) -> null);
			b.connect("a@127.0.0.1");
			assertThat(b.next()).startsWith("up");
			for (int i = 0; i < LIMITS.mailbox(); i++) {
				b.node().send(a.name(), "slow", AtomTerm.of("message"));
			}
			assertThat(b.node().call(a.name(), "slow", AtomTerm.of("call"), Duration.ofSeconds(10)))
				.failsWithin(Duration.ofSeconds(5))
				.withThrowableThat()
				.withMessageContaining("system_limit");
			assertThat(pendingTasks).hasSize(1);
			assertThat(a.node().droppedMessages()).as("the refused call counts as a dropped message").isEqualTo(1);
			b.node().send(a.name(), "slow", AtomTerm.of("message"));
			Awaitility.await("the message to the full mailbox counts as dropped")
				.until(() -> a.node().droppedMessages() == 2);
			a.node().unregister("slow");
			assertThat(a.next()).startsWith("up b@127.0.0.1");
			assertThat(a.next()).isEqualTo("dropping slow, where 10 wait, from b@127.0.0.1");
			assertThat(a.next()).isEqualTo("dropped 2 to slow");
		}
	}

	private TestNode start(Consumer<TestNode.Options> change) throws Exception {
		return TestNode.start(this.epmdPort, "a@127.0.0.1", change);
	}

	private static RawLink open(TestNode node) throws Exception {
		return RawLink.open(node.node().port(), NAME, 77, node.name());
	}

}
