package io.macula.gossip.contract.input;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.macula.gossip.GossipMessenger;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.EventTarget;
import io.macula.gossip.testing.Beam;
import io.macula.gossip.testing.BeamNode;
import io.macula.gossip.testing.RequiresBeam;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * What a BEAM node does cannot mislead an operator: refused metadata is reported, its
 * text stays on one line of the log, and a remote shell that quits is no crash. Nor does
 * it get a rounded decimal.
 */
@RequiresBeam
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class BeamInputContractIT {

	private static final NodeName BEAM = NodeName.of("app@127.0.0.1");

	private static final String JVM = "'node0@127.0.0.1'";

	private final Cluster cluster = Cluster.onLoopback();

	private ConfigurableApplicationContext context;

	private BeamNode erlang;

	@AfterEach
	void close() {
		this.erlang.close();
		this.cluster.close();
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';',
			textBlock = """
					maps:from_list([{N, N} || N <- lists:seq(1, 65)])                            ; has 65 entries
					maps:from_list([{N, N} || N <- lists:seq(1, 66)])                            ; has 66 entries
					maps:from_list([{zone, binary:copy(<<"a">>, 1025)}])                         ; the limit is 1024 characters
					maps:from_list([{N, binary:copy(<<"a">>, 1000)} || N <- lists:seq(1, 50)])   ; the limit is 49152
					maps:from_list([{zone, "a charlist"}])                                       ; must consist of UTF-8 binaries
					""")
	void metadataBeyondALimitShouldBeIgnoredWithAWarning(String metadata, String warning, CapturedOutput log)
			throws Exception {
		link(List.of());
		sendMetadata("#{zone => a}");
		Awaitility.await().until(this::metadata, Map.of("zone", "a")::equals);
		sendMetadata(metadata);
		Awaitility.await()
			.atMost(Duration.ofSeconds(20))
			.untilAsserted(() -> assertThat(Warnings.in(log))
				.anySatisfy((line) -> assertThat(line).contains(BEAM.value(), warning)));
		assertThat(metadata()).isEqualTo(Map.of("zone", "a"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "{count, Node} ! #{value => Text}", "{reject, Node} ! #{text => Text}",
			"{macula_gossip_events, Node} ! #{name => note, data => #{text => Text}}",
			"{macula_gossip_events, Node} ! #{name => Text, data => #{}}",
			"{macula_gossip, Node} ! {metadata, node(), #{weight => Text}}",
			"{macula_gossip, Node} ! {metadata, node(), #{Text => []}}" })
	void textOfTheSenderShouldStayOnItsLine(String send, CapturedOutput log) throws Exception {
		link(List.of());
		this.erlang.eval("Node = %s, Text = <<\"bad\\nforged\\e[31m\">>, %s, ok".formatted(JVM, send));
		Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> log.toString().contains("forged"));
		assertThat(log.toString()).doesNotContain("\nforged", "\u001b[31m");
	}

	@ParameterizedTest
	@CsvSource({ "true, '', 0", "true, other@127.0.0.1, 0", "true, app@127.0.0.1, 1", "true, a*@localhost, 1",
			"false, '', 1" })
	void nodeThatAnnouncesNothingShouldCountAsLostUnlessItIsHiddenAndNotListed(boolean hidden, String listed,
			double lost) throws Exception {
		link(hidden ? List.of("-hidden") : List.of(), "macula.gossip.erlang-nodes=" + listed);
		assertThat(quitAndCountLosses()).isEqualTo(lost);
	}

	@Test
	void hiddenNodeThatPublishesMetadataShouldCountAsLost() throws Exception {
		link(List.of("-hidden"));
		sendMetadata("#{zone => a}");
		Awaitility.await().until(() -> !metadata().isEmpty());
		assertThat(quitAndCountLosses()).isOne();
	}

	@Test
	void decimalThatAFloatWouldRoundShouldBeRefusedAtTheSender() throws Exception {
		link(List.of());
		this.erlang.eval("register(macula_gossip_events, spawn(timer, sleep, [infinity]))");
		ClusterEventPublisher events = this.context.getBean(ClusterEventPublisher.class);
		GossipMessenger messenger = Cluster.service(this.context).getMessenger();
		Price rounded = new Price(new BigDecimal("12345678901234567.89"));
		Price exact = new Price(new BigDecimal("9.90"));
		assertThatIllegalArgumentException().isThrownBy(() -> events.publish(rounded, EventTarget.all()))
			.withMessageContaining("round");
		assertThatIllegalArgumentException().isThrownBy(() -> messenger.send(BEAM, "prices", rounded))
			.withMessageContaining("round");
		assertThatNoException().isThrownBy(() -> events.publish(exact, EventTarget.all()));
		assertThat(messenger.send(BEAM, "prices", exact)).isTrue();
	}

	private double quitAndCountLosses() throws InterruptedException {
		CountDownLatch down = new CountDownLatch(1);
		this.context.addApplicationListener((event) -> {
			if (event instanceof NodeDownEvent) {
				down.countDown();
			}
		});
		this.erlang.endInput();
		assertThat(down.await(1, TimeUnit.MINUTES)).isTrue();
		return this.context.getBean(MeterRegistry.class)
			.get("macula.gossip.departures")
			.tag("graceful", "false")
			.functionCounter()
			.count();
	}

	private void link(List<String> flags, String... properties) throws Exception {
		this.context = this.cluster.start(Receiver.class,
				StringUtils.addStringToArray(properties, "macula.gossip.distribution.cookie=epmdtests"));
		this.erlang = BeamNode.start(Beam.awaitEpmd(this.cluster.epmdPort()),
				Stream.concat(Stream.of("-name", BEAM.value(), "-start_epmd", "false"), flags.stream())
					.toArray(String[]::new));
		Awaitility.await().until(() -> this.erlang.eval("net_adm:ping(" + JVM + ")"), "pong"::equals);
		Awaitility.await().until(() -> Cluster.service(this.context).getConnected().contains(BEAM));
	}

	private void sendMetadata(String map) throws Exception {
		this.erlang.eval("{macula_gossip, %s} ! {metadata, node(), %s}, ok".formatted(JVM, map));
	}

	private Map<String, String> metadata() {
		return Cluster.service(this.context).getNode(BEAM).orElseThrow().metadata();
	}

	@ClusterEvent("price")
	record Price(BigDecimal amount) {
	}

}
