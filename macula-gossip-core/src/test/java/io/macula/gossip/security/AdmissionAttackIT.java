package io.macula.gossip.security;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.ConnectRefusal;
import io.macula.gossip.ConnectTo;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.announcement.ChallengeFormat;
import io.macula.gossip.announcement.Decoded;
import io.macula.gossip.distribution.frame.ReservedNames;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.MapTerm;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.TermEncoder;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.WireScript;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for handshake relay attacks. An attacker who lacks the cluster's key makes a
 * victim node dial the attacker. The attacker then relays the victim's handshake to a
 * real node. To show that the simulated attack works, one test turns the protection off
 * with {@code connect-to=announced} and expects the attack to succeed.
 */
@Tag("slow")
@Tag("timed")
@Timeout(60)
class AdmissionAttackIT {

	private static final NodeName EVIL = NodeName.of("evil@127.0.0.1");

	private final TestCluster cluster = new TestCluster();

	private final TestCluster.Recorder recorder = new TestCluster.Recorder();

	private final WireScript script = new WireScript(this.cluster.epmdPort());

	@AfterEach
	void close() throws Exception {
		this.script.close();
		this.cluster.close();
	}

	@Test
	void nodeShouldAbortTheConnectionWhenItsOwnHandshakeIsRelayedBack() throws Exception {
		startVictim((builder) -> builder.links((links) -> links.setConnectTo(ConnectTo.ANNOUNCED)));
		try (ServerSocket server = this.script.listenAs("evil")) {
			announce("MACULA_GOSSIP:evil@127.0.0.1");
			assertThatIOException().isThrownBy(() -> this.script.relay(server.accept(), EVIL.value(),
					this.script.portOf("victim"), "intruder@127.0.0.1"));
		}
		assertThat(this.recorder.events).containsExactly("NodeDiscoveredEvent evil@127.0.0.1");
	}

	@Test
	void whenClusterHasACookieShouldNotDialAnUnauthenticatedHost() throws Exception {
		GossipClusterService victim = startVictim((builder) -> builder);
		try (ServerSocket server = this.script.listenAs("evil")) {
			for (int i = 0; i < 3; i++) {
				announce("MACULA_GOSSIP:evil@127.0.0.1");
				awaitRefusal(victim, EVIL);
			}
			assertThatNobodyConnects(server);
			assertThat(victim.getLinkStatistics().refused().get(ConnectRefusal.UNPROVEN)).isPositive();
		}
		assertThat(this.recorder.events).containsExactly("NodeDiscoveredEvent evil@127.0.0.1");
	}

	@Test
	void handshakeRelayAttackShouldSucceedWhenTheVictimDialsEveryAnnouncedNode() throws Exception {
		startVictim((builder) -> builder.links((links) -> links.setConnectTo(ConnectTo.ANNOUNCED)));
		node("other@127.0.0.1", (builder) -> builder).start();
		await().until(() -> this.recorder.events.contains("NodeUpEvent other@127.0.0.1"));
		try (ServerSocket server = this.script.listenAs("evil")) {
			announce("MACULA_GOSSIP:evil@127.0.0.1");
			assertThat(
					this.script.relay(server.accept(), EVIL.value(), this.script.portOf("other"), "intruder@127.0.0.1"))
				.isTrue();
		}
	}

	@Test
	void victimWithDefaultSettingsShouldNotDialAnAnnouncedAttacker() throws Exception {
		GossipClusterService victim = startVictim((builder) -> builder);
		GossipClusterService other = node("other@127.0.0.1", (builder) -> builder);
		other.start();
		await().until(() -> this.recorder.events.contains("NodeUpEvent other@127.0.0.1"));
		try (ServerSocket server = this.script.listenAs("evil")) {
			announce("MACULA_GOSSIP:evil@127.0.0.1");
			awaitRefusal(victim, EVIL);
			awaitRefusal(other, EVIL);
			assertThatNobodyConnects(server);
		}
	}

	@Test
	void whenAnnouncementIsReplayedShouldNotDialTheSender() throws Exception {
		replay(ConnectTo.PROVEN, false);
		replay(ConnectTo.PROVEN_EACH_TIME, false);
	}

	@Test
	void replayedAnnouncementShouldTriggerADialIfUnverifiedNodesMayBeDialled() throws Exception {
		replay(ConnectTo.ANNOUNCED, true);
	}

	@Test
	void dialShouldUseOnlyTheCookieThatSignedTheChallengeResponse() throws Exception {
		startVictimRotatingItsCookie();
		try (ServerSocket server = this.script.listenAs("evil"); DatagramChannel evil = Loopback.openSender()) {
			ChallengeFormat old = new ChallengeFormat(List.of(ChallengeFormat.key("", "old")));
			Thread responder = new Thread(() -> announceAndRespond(evil, old, server.getLocalPort()), "evil");
			responder.start();
			Socket dialler = server.accept();
			assertThat(WireScript.usesCookie(dialler, EVIL.value(), 77, "old")).isTrue();
			dialler.close();
			assertRetriesDoNotUseCookie(server, "new");
			evil.close();
			responder.join();
		}
	}

	@Test
	void redialShouldUseOnlyTheOldCookieWhenThePreviousLinkUsedThatCookie() throws Exception {
		GossipClusterService victim = startVictimRotatingItsCookie();
		try (ServerSocket server = this.script.listenAs("evil")) {
			Socket link = this.script.link(this.script.portOf("victim"), EVIL.value(), "old");
			await().until(() -> victim.getConnected().contains(EVIL));
			link.close();
			Socket dialler = server.accept();
			assertThat(WireScript.usesCookie(dialler, EVIL.value(), 77, "old")).isTrue();
			dialler.close();
			assertRetriesDoNotUseCookie(server, "new");
		}
	}

	/**
	 * Before a disconnected JVM node is redialled, it must prove that it has the
	 * cluster's key by answering a UDP challenge. Otherwise, an attacker could pose as
	 * that node and receive a handshake that is authenticated with the cluster's cookie.
	 */
	@Test
	void disconnectedJvmNodeShouldNotBeRedialledUntilItAnswersAChallenge() throws Exception {
		GossipClusterService victim = startVictim((builder) -> builder);
		try (ServerSocket server = this.script.listenAs("evil")) {
			Socket link = this.script.linkAsJvm(this.script.portOf("victim"), EVIL.value(),
					"a-long-cookie-that-nobody-can-guess");
			sendMetadata(link);
			await().until(() -> victim.getConnected().contains(EVIL));
			long before = unauthenticatedRefusals(victim);
			link.close();
			await().until(() -> unauthenticatedRefusals(victim) > before);
			assertThatNobodyConnects(server);
		}
	}

	private static void sendMetadata(Socket link) throws IOException {
		AtomTerm evil = AtomTerm.of(EVIL.value());
		byte[] frame = new TermEncoder((byte) 112)
			.write(TupleTerm.of(IntegerTerm.of(6), new PidTerm(evil, 1, 0, 77), AtomTerm.of(""),
					AtomTerm.of(ReservedNames.METADATA)))
			.write(TupleTerm.of(AtomTerm.of("metadata"), evil, MapTerm.EMPTY))
			.take();
		link.getOutputStream()
			.write(ByteBuffer.allocate(Integer.BYTES + frame.length).putInt(frame.length).put(frame).array());
	}

	private GossipClusterService startVictimRotatingItsCookie() {
		return startVictim((builder) -> builder.links((links) -> {
			links.setCookie("new");
			links.setAcceptedCookies(List.of("old"));
		}));
	}

	/**
	 * Accept the victim's next two connection attempts, and assert that neither uses the
	 * given cookie.
	 */
	private static void assertRetriesDoNotUseCookie(ServerSocket server, String cookie) throws IOException {
		for (int i = 0; i < 2; i++) {
			try (Socket again = server.accept()) {
				assertThat(WireScript.usesCookie(again, EVIL.value(), 77, cookie)).isFalse();
			}
		}
	}

	/**
	 * Act as the attacker's node: keep sending announcements, and answer every challenge.
	 * The responses are signed with the key in {@code format}.
	 */
	private void announceAndRespond(DatagramChannel evil, ChallengeFormat format, int port) {
		try (Selector selector = Selector.open()) {
			evil.configureBlocking(false).register(selector, SelectionKey.OP_READ);
			while (true) {
				Loopback.send(evil, this.cluster.port(), ("MACULA_GOSSIP:" + EVIL).getBytes(StandardCharsets.UTF_8));
				ByteBuffer buffer = ByteBuffer.allocate(2000);
				SocketAddress source = evil.receive(buffer);
				for (; source != null; source = evil.receive(buffer.clear())) {
					Decoded decoded = format.newDecoder().decode(buffer.array(), buffer.position());
					if (decoded instanceof Decoded.Challenge challenge) {
						evil.send(ByteBuffer.wrap(format.response(challenge, port, 77, false)), source);
					}
				}
				// Wait until a challenge arrives or one announcement interval has passed
				selector.select(TestCluster.INTERVAL.toMillis());
				selector.selectedKeys().clear();
			}
		}
		catch (IOException ex) {
			// The test has closed the channel
		}
	}

	private void replay(ConnectTo connectTo, boolean connects) throws Exception {
		GossipClusterService victim = node("victim-" + connectTo + "@127.0.0.1",
				(builder) -> builder.secret("hush").links((links) -> links.setConnectTo(connectTo)));
		victim.start();
		await().until(() -> victim.getAnnouncementCount(AnnouncementResult.SENT) > 0);
		String name = "member-" + connectTo;
		GossipClusterService member = node(name + "@127.0.0.1", (builder) -> builder.secret("hush"));
		byte[] recorded;
		try (DatagramChannel groupListener = listen()) {
			member.start();
			recorded = record(groupListener, "MACULA_GOSSIP:" + name);
		}
		NodeName node = NodeName.of(name + "@127.0.0.1");
		// Let the member link to the victim first. The victim then knows that the member
		// supports UDP challenges.
		await().until(() -> victim.getConnected().contains(node));
		member.stop();
		await().until(() -> !victim.getConnected().contains(node));
		try (ServerSocket server = this.script.listenAs(name)) {
			if (connects) {
				announce(recorded);
				server.accept().close();
			}
			else {
				long before = unauthenticatedRefusals(victim);
				announce(recorded);
				await().until(() -> unauthenticatedRefusals(victim) > before);
				assertThatNobodyConnects(server);
			}
		}
		victim.stop();
	}

	private DatagramChannel listen() throws IOException {
		InetAddress loopback = InetAddress.getLoopbackAddress();
		DatagramChannel groupListener = DatagramChannel.open(StandardProtocolFamily.INET);
		groupListener.setOption(StandardSocketOptions.SO_REUSEADDR, true);
		groupListener.bind(new InetSocketAddress(this.cluster.port()));
		groupListener.join(InetAddress.getByName("230.1.1.251"), NetworkInterface.getByInetAddress(loopback));
		return groupListener;
	}

	private static byte[] record(DatagramChannel groupListener, String start) throws IOException {
		while (true) {
			ByteBuffer buffer = ByteBuffer.allocate(2000);
			groupListener.receive(buffer);
			byte[] datagram = Arrays.copyOf(buffer.array(), buffer.position());
			if (new String(datagram, StandardCharsets.US_ASCII).startsWith(start)) {
				return datagram;
			}
		}
	}

	private GossipClusterService startVictim(UnaryOperator<GossipClusterBuilder> settings) {
		GossipClusterService victim = node("victim@127.0.0.1",
				(builder) -> settings.apply(builder.listener(this.recorder)));
		victim.start();
		await().until(() -> victim.getAnnouncementCount(AnnouncementResult.SENT) > 0);
		return victim;
	}

	private GossipClusterService node(String name, UnaryOperator<GossipClusterBuilder> settings) {
		return this.cluster.linkedNode(name, (builder) -> settings
			.apply(builder.links((links) -> links.setCookie("a-long-cookie-that-nobody-can-guess"))));
	}

	private void awaitRefusal(GossipClusterService service, NodeName node) throws Exception {
		await().until(() -> {
			announce("MACULA_GOSSIP:" + node);
			return lastError(service, node).contains("did not answer the UDP challenge");
		});
	}

	private static String lastError(GossipClusterService service, NodeName node) {
		return service.getNode(node).map(GossipNode::lastError).orElse("");
	}

	private static void assertThatNobodyConnects(ServerSocket server) throws IOException {
		server.setSoTimeout(1000);
		assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(server::accept);
	}

	private void announce(String text) throws IOException {
		announce(text.getBytes(StandardCharsets.UTF_8));
	}

	private void announce(byte[] datagram) throws IOException {
		try (DatagramChannel sender = Loopback.openSender()) {
			Loopback.send(sender, this.cluster.port(), datagram);
		}
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(20));
	}

	private static long unauthenticatedRefusals(GossipClusterService service) {
		return service.getLinkStatistics().refused().getOrDefault(ConnectRefusal.UNPROVEN, 0L);
	}

}
