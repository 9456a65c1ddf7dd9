package io.macula.gossip.contract.input;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.testing.ApplicationProcess;
import io.macula.gossip.testing.Beam;
import io.macula.gossip.testing.BeamNode;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.RequiresBeam;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A large message is delivered or fails alone, in a receiver with a heap of 128 MB that
 * exits when that is full.
 */
@RequiresBeam
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class LargeInputContractIT {

	private static final NodeName RECEIVER = NodeName.of("receiver@127.0.0.1");

	private static final int MIB = 1024 * 1024;

	private final int epmdPort = Loopback.freePort();

	private final List<String> settings = List.of("--macula.gossip.auto-startup=true",
			"--macula.gossip.interfaces=127.0.0.1", "--macula.gossip.ttl=0",
			"--macula.gossip.port=" + Loopback.freePort(), "--macula.gossip.distribution.epmd-port=" + this.epmdPort,
			"--macula.gossip.distribution.cookie=epmdtests", "--spring.main.web-application-type=none");

	private ApplicationProcess receiver;

	private BeamNode erlang;

	@BeforeEach
	void start() throws Exception {
		if (this.receiver != null && this.receiver.isAlive()) {
			return;
		}
		close();
		List<String> command = ChildProcess.java("-Xmx128m", "-XX:+ExitOnOutOfMemoryError", Receiver.class.getName(),
				"--macula.gossip.node-name=" + RECEIVER, "--spring.main.keep-alive=true",
				"--logging.level.io.macula=info");
		command.addAll(this.settings);
		this.receiver = new ApplicationProcess(command);
		this.receiver.name();
		this.erlang = BeamNode.start(Beam.awaitEpmd(this.epmdPort), "-name", "app@127.0.0.1", "-start_epmd", "false");
		Awaitility.await().until(() -> this.erlang.eval("net_adm:ping('" + RECEIVER + "')"), "pong"::equals);
	}

	@AfterAll
	void close() {
		Stream.of(this.receiver, this.erlang).filter(Objects::nonNull).forEach(ChildProcess::close);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			<<0>>   | 1048576  | 1048576
			<<"a">> | 6291456  | 6291456
			<<0>>   | 6291456  | failed
			<<"a">> | 15728640 | failed
			<<8364/utf8, (binary:copy(<<"a">>, 999))/binary>> | 8000 | failed
			""")
	void callFromErlangShouldBeAnsweredOrFailAlone(String character, int count, String result) throws Exception {
		assertThat(call("binary:copy(%s, %d)".formatted(character, count))).as(this.receiver::log).isEqualTo(result);
		assertThat(call("<<\"next\">>")).as(this.receiver::log).isEqualTo("4");
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "binary:copy(<<0>>, 6291456)", "binary:copy(<<0>>, 200000)", "binary:copy(<<\"a\">>, 1048576)",
					"binary:copy(<<\"a\">>, 15728640)", "binary:decode_unsigned(binary:copy(<<255>>, 500000))" })
	void eventFromErlangBeyondTheLimitsShouldFailAlone(String text) throws Exception {
		int before = this.receiver.printed("note").size();
		assertThat(publish(text)).as(this.receiver::log).isEqualTo("0");
		assertThat(publish("binary:copy(<<\"a\">>, 1048000)")).isEqualTo("1");
		Awaitility.await()
			.untilAsserted(
					() -> assertThat(this.receiver.printed("note").stream().skip(before)).containsExactly("1048000"));
		assertThat(this.receiver.log()).contains("Ignoring a message from app@127.0.0.1 to 'macula_gossip_events'");
	}

	@Test
	void eventBeyondTheLimitsShouldNotAffectTheOthersOfItsBatch() throws Exception {
		int before = this.receiver.printed("note").size();
		this.erlang.eval(
				"{macula_gossip_events, '%s'} ! #{events => [#{name => note, data => #{text => T}} || T <- [a, 1 bsl 4096, binary:copy(<<0>>, 200000), bb]]}, ok"
					.formatted(RECEIVER));
		Awaitility.await()
			.untilAsserted(
					() -> assertThat(this.receiver.printed("note").stream().skip(before)).containsExactly("1", "2"));
	}

	@Test
	void callFromAJvmNodeShouldBeAnsweredOrFailAlone() throws Exception {
		try (ConfigurableApplicationContext sender = SpringApplication.run(Receiver.class,
				this.settings.toArray(String[]::new))) {
			GossipClusterService cluster = sender.getBean(GossipClusterService.class);
			Awaitility.await().until(() -> cluster.getConnected().contains(RECEIVER));
			Function<Object, CompletableFuture<Integer>> length = (note) -> cluster.getMessenger()
				.call(RECEIVER, "length", note, Integer.class, Duration.ofSeconds(30));
			String text = "a".repeat(15 * MIB);
			assertThat(length.apply(new Receiver.Note("a".repeat(8 * MIB))).get()).isEqualTo(8 * MIB);
			for (Object note : List.of(Map.of("text", text), new Receiver.Note(text))) {
				assertThat(length.apply(note).exceptionally((failure) -> 0).get()).isZero();
				assertThat(length.apply(Map.of("text", "next"))).as(this.receiver::log)
					.succeedsWithin(Duration.ofMinutes(1))
					.isEqualTo(4);
			}
		}
	}

	private String call(String text) throws Exception {
		return this.erlang.eval("try gen_server:call({length, '%s'}, #{text => %s}, 60000) catch exit:_ -> failed end"
			.formatted(RECEIVER, text));
	}

	private String publish(String text) throws Exception {
		return this.erlang.eval(
				"try maps:get(accepted, gen_server:call({macula_gossip_events, '%s'}, #{name => note, data => #{text => %s}}, 60000)) catch exit:_ -> failed end"
					.formatted(RECEIVER, text));
	}

}
