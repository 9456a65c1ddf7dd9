package io.macula.gossip.beam;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.Protocol;
import io.macula.gossip.announcement.MaculaFormat;
import io.macula.gossip.fixture.JvmPeer;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.testing.Beam;
import io.macula.gossip.testing.BeamNode;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.Relay;
import io.macula.gossip.testing.RequiresBeam;
import io.macula.gossip.testing.WireScript;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a JVM node and a BEAM node each notice when the other node joins or leaves.
 * The tests run with both announcement formats, Macula and libcluster. They also vary
 * whether a secret is set, and whether the JVM node is a hidden Erlang node.
 */
@RequiresBeam
@Timeout(120)
class BeamInteropIT {

	private static final NodeName JVM = NodeName.of("jvm@127.0.0.1");

	private static final NodeName BEAM = NodeName.of("beam@127.0.0.1");

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	/**
	 * Maximum time to reconnect: 1.5 announcement intervals, plus a margin for a busy
	 * machine.
	 */
	private static final Duration RECONNECT_TIME = INTERVAL.multipliedBy(3).dividedBy(2).plusSeconds(2);

	@TempDir
	private static Path directory;

	private final TestCluster cluster = new TestCluster();

	private final TestCluster.Recorder recorder = new TestCluster.Recorder();

	private final LinkCutter links = new LinkCutter();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	static Stream<Arguments> clusters() {
		return Stream.of(Protocol.values())
			.flatMap((protocol) -> Stream.of("", "hush")
				.filter((secret) -> !secret.isEmpty() || protocol != Protocol.LIBCLUSTER_AUTHENTICATED)
				.flatMap((secret) -> Stream.of(true, false).map((hidden) -> Arguments.of(protocol, secret, hidden))));
	}

	@ParameterizedTest(name = "{0}, secret \"{1}\", hidden {2}")
	@MethodSource("clusters")
	void jvmAndBeamNodesShouldDetectEachOthersJoinsAndDepartures(Protocol protocol, String secret, boolean hidden)
			throws Exception {
		GossipClusterService jvm = jvm(protocol, secret, hidden, this.cluster.epmdPort());
		jvm.start();
		BeamPeer.Settings settings = settings(protocol, secret);
		try (BeamPeer beam = BeamPeer.erlang(directory, BEAM.toString(), settings)) {
			awaitUp(jvm, beam, 1, within(30));
			beam.writeLine("erlang:disconnect_node('" + JVM + "').");
			awaitUp(jvm, beam, 2, withinReconnectTime());
			this.links.cut(BEAM);
			awaitUp(jvm, beam, 3, withinReconnectTime());
			beam.kill();
			awaitDown(3, within(1));
		}
		try (BeamPeer killed = BeamPeer.erlang(directory, BEAM.toString(), settings)) {
			killed.awaitLine("ready"::equals);
			awaitUp(jvm, killed, 1, withinReconnectTime());
			killed.writeLine("init:stop().");
			awaitDown(4, within(10));
		}
		try (BeamPeer stopped = BeamPeer.erlang(directory, BEAM.toString(), settings)) {
			stopped.awaitLine("ready"::equals);
			awaitUp(jvm, stopped, 1, withinReconnectTime());
		}
	}

	/**
	 * The two nodes connect through TCP relays, so that the test can reset the
	 * connection. Each node has its own EPMD. When a node looks up the other node, that
	 * EPMD returns the port of a relay.
	 */
	@Tag("slow")
	@ParameterizedTest(name = "{0}, hidden {1}")
	@CsvSource({ "MACULA, true", "MACULA, false", "LIBCLUSTER, true", "LIBCLUSTER, false" })
	void whenConnectionIsResetShouldReconnect(Protocol protocol, boolean hidden) throws Exception {
		int epmdOfJvm = Loopback.freePort();
		GossipClusterService jvm = jvm(protocol, "hush", hidden, epmdOfJvm);
		GossipClusterService other = other(protocol);
		jvm.start();
		other.start();
		within(30).until(() -> jvm.getStatus().problems().isEmpty() && other.getStatus().problems().isEmpty());
		try (WireScript jvmEpmd = new WireScript(epmdOfJvm);
				WireScript beamEpmd = new WireScript(this.cluster.epmdPort());
				Relay toJvm = Relay.open(jvmEpmd.portOf(JVM.localPart()))) {
			beamEpmd.register(JVM.localPart(), toJvm.port());
			try (BeamPeer beam = BeamPeer.erlang(directory, BEAM.toString(), settings(protocol, "hush"))) {
				beam.awaitLine("ready"::equals);
				try (Relay toBeam = Relay.open(beamEpmd.portOf(BEAM.localPart()))) {
					jvmEpmd.register(BEAM.localPart(), toBeam.port());
					awaitUp(jvm, beam, 1, within(30));
					for (int times = 2; times < 4; times++) {
						Relay.reset(toJvm, toBeam);
						awaitUp(jvm, beam, times, withinReconnectTime());
					}
				}
			}
			awaitDown(3, within(1));
		}
	}

	/**
	 * A restarted BEAM node can accept links long before it sends its first announcement.
	 * The JVM node must reconnect without waiting for that announcement.
	 */
	@Tag("slow")
	@ParameterizedTest(name = "{0}, hidden {1}")
	@CsvSource({ "MACULA, true", "MACULA, false", "LIBCLUSTER, true", "LIBCLUSTER, false" })
	void restartedBeamNodeShouldBeReportedUpEvenBeforeItsFirstAnnouncement(Protocol protocol, boolean hidden)
			throws Exception {
		GossipClusterService jvm = jvm(protocol, "hush", hidden, this.cluster.epmdPort());
		jvm.start();
		BeamPeer.Settings settings = settings(protocol, "hush");
		try (BeamPeer beam = BeamPeer.erlang(directory, BEAM.toString(), settings)) {
			awaitUp(jvm, beam, 1, within(30));
		}
		awaitSeen(within(1), "up", "down LINK_CLOSED");
		try (BeamPeer restarted = BeamPeer.erlangThatWaits(directory, BEAM.toString(), settings)) {
			awaitSeen(within(30), "up", "down LINK_CLOSED", "up");
			restarted.writeLine("start");
			restarted.awaitLine("ready"::equals);
			awaitUp(jvm, restarted, 1, withinReconnectTime());
			awaitSeen(within(1), "up", "down LINK_CLOSED", "up");
		}
	}

	@Tag("slow")
	@ParameterizedTest(name = "{0}, secret \"{1}\", hidden {2}")
	@MethodSource("clusters")
	void jvmNodeShouldReconnectToTheBeamNodeWhenTheJvmRestarts(Protocol protocol, String secret, boolean hidden)
			throws Exception {
		GossipClusterService other = other(protocol);
		other.start();
		try (BeamPeer beam = BeamPeer.erlang(directory, BEAM.toString(), settings(protocol, secret))) {
			beam.awaitLine("ready"::equals);
			try (JvmPeer killed = process(protocol, secret, hidden)) {
				awaitUp(killed, beam, "up");
			}
			awaitSeen(beam, within(1), "up", "down");
			try (JvmPeer stopped = process(protocol, secret, hidden)) {
				awaitUp(stopped, beam, "up", "down", "up");
				stopped.stop();
				awaitSeen(beam, within(1), "up", "down", "up", "down");
			}
			try (JvmPeer restarted = process(protocol, secret, hidden)) {
				awaitUp(restarted, beam, "up", "down", "up", "down", "up");
			}
		}
	}

	@Test
	void beamNodeWithoutTheOriginalShouldLogNothingAndKeepNoProcess() throws Exception {
		GossipClusterService other = other(Protocol.MACULA);
		other.start();
		try (BeamNode beam = BeamNode.start(Beam.awaitEpmd(this.cluster.epmdPort()), "-name", BEAM.value(),
				"-start_epmd", "false")) {
			beam.eval("erlang:set_cookie('" + JVM + "', cookie)");
			String waiting = "length([P || P <- processes(), process_info(P, current_function) =:= {current_function, {prim_eval, 'receive', 2}}])";
			GossipClusterService jvm = jvm(Protocol.MACULA, "", true, this.cluster.epmdPort());
			for (int round = 0; round < 3; round++) {
				jvm.start();
				within(30).until(() -> beam.eval("net_kernel:connect_node('" + JVM + "')"), "true"::equals);
				within(30).until(() -> beam.eval(waiting), "1"::equals);
				jvm.stop();
				within(30).until(() -> beam.eval(waiting), "0"::equals);
			}
			assertThat(beam.eval("logger_std_h:filesync(default), nodes(connected)")).isEqualTo("[]");
			assertThat(beam.lines()).allMatch((line) -> line.startsWith("=> "));
		}
	}

	/**
	 * A JVM node that has no secret cannot sign its announcements, and puts its port
	 * number in the signature field instead. This test passes such an announcement to the
	 * Erlang functions that Macula uses to verify signatures. The functions must not
	 * throw, because an exception would crash Macula's gossip process.
	 */
	@Test
	void beamNodeShouldNotCrashWhenTheSignatureFieldContainsAPort() throws Exception {
		// Start a node that provides the embedded EPMD
		other(Protocol.MACULA).start();
		byte[] datagram = new MaculaFormat(List.of(), 1).announcement(JVM, 45_892);
		try (BeamPeer beam = BeamPeer.erlang(directory, BEAM.toString(), settings(Protocol.MACULA, "hush"))) {
			beam.awaitLine("ready"::equals);
			beam.writeLine("[Data, Digits] = binary:split(<<\"" + new String(datagram, StandardCharsets.US_ASCII)
					+ "\">>, <<\"|\">>), "
					+ "crypto:hash_equals(crypto:mac(hmac, sha256, <<\"hush\">>, Data), binary:decode_hex(Digits)).");
			beam.awaitLine("=> false"::equals);
		}
	}

	private void awaitUp(GossipClusterService jvm, BeamPeer beam, int times, ConditionFactory limit) {
		limit.untilAsserted(() -> {
			assertThat(beam.seen(JVM.toString())).as(beam::toString).filteredOn(("up " + JVM)::equals).hasSize(times);
			assertThat(jvm.getConnected()).contains(BEAM);
		});
	}

	/**
	 * Wait until the JVM node and the BEAM node see each other as up. The time limit for
	 * this starts when the JVM node reports that it is ready.
	 */
	private static void awaitUp(JvmPeer jvm, BeamPeer beam, String... changes) {
		within(30).until(jvm::isReady);
		withinReconnectTime().untilAsserted(() -> {
			assertThat(beam.seen(JVM.toString())).isEqualTo(lines(changes));
			assertThat(jvm.seen(BEAM.toString())).containsExactly("up " + BEAM);
		});
	}

	private void awaitDown(int times, ConditionFactory limit) {
		List<String> each = List.of("up", "down LINK_CLOSED");
		awaitSeen(limit, Collections.nCopies(times, each).stream().flatMap(List::stream).toArray(String[]::new));
	}

	private void awaitSeen(ConditionFactory limit, String... changes) {
		List<String> events = Stream.of(changes)
			.map((change) -> change.startsWith("up") ? "NodeUpEvent " + BEAM
					: change.replace("down", "NodeDownEvent " + BEAM))
			.toList();
		limit.untilAsserted(() -> assertThat(this.recorder.events).filteredOn((event) -> !event.contains("Discovered"))
			.isEqualTo(events));
	}

	private static void awaitSeen(BeamPeer beam, ConditionFactory limit, String... changes) {
		limit.untilAsserted(() -> assertThat(beam.seen(JVM.toString())).isEqualTo(lines(changes)));
	}

	private static List<String> lines(String... changes) {
		return Stream.of(changes).map((change) -> change + " " + JVM).toList();
	}

	/**
	 * Create a node that belongs to a separate cluster. Its purpose is to keep the
	 * embedded EPMD running while the nodes under test restart.
	 */
	private GossipClusterService other(Protocol protocol) {
		return this.cluster.node("other@127.0.0.1",
				(builder) -> links(builder, true, this.cluster.epmdPort()).protocol(protocol)
					.secret("another cluster"));
	}

	private JvmPeer process(Protocol protocol, String secret, boolean hidden) {
		return new JvmPeer(List.of(),
				Stream
					.of("name=" + JVM, "port=" + this.cluster.port(), "epmd=" + this.cluster.epmdPort(), "ttl=0",
							"interfaces=" + String.join(",", Loopback.INTERFACES), "protocol=" + protocol,
							"hidden=" + hidden, secret.isEmpty() ? "" : "secret=" + secret)
					.filter((setting) -> !setting.isEmpty())
					.toArray(String[]::new));
	}

	private GossipClusterService jvm(Protocol protocol, String secret, boolean hidden, int epmdPort) {
		return this.cluster.node(JVM.toString(),
				(builder) -> links(builder, hidden, epmdPort).protocol(protocol)
					.transport(this.links)
					.secret(secret.isEmpty() ? null : secret)
					.listener(this.recorder));
	}

	private GossipClusterBuilder links(GossipClusterBuilder builder, boolean hidden, int epmdPort) {
		return TestCluster.linked(builder).interval(INTERVAL).links((links) -> {
			links.setEpmdPort(epmdPort);
			links.setHidden(hidden);
		});
	}

	private BeamPeer.Settings settings(Protocol protocol, String secret) {
		return new BeamPeer.Settings(protocol.name().toLowerCase(Locale.ROOT), protocol.defaultAddr(),
				this.cluster.port(), secret, "cookie", this.cluster.epmdPort());
	}

	private static ConditionFactory withinReconnectTime() {
		return within(RECONNECT_TIME);
	}

	private static ConditionFactory within(int seconds) {
		return within(Duration.ofSeconds(seconds));
	}

	private static ConditionFactory within(Duration limit) {
		return Awaitility.await().atMost(limit).pollInterval(Duration.ofMillis(20));
	}

}
