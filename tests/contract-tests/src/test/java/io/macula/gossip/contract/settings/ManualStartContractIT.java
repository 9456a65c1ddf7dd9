package io.macula.gossip.contract.settings;

import java.net.DatagramSocket;
import java.util.List;
import java.util.stream.Stream;

import com.ulisesbocchio.jasyptspringboot.annotation.EnableEncryptableProperties;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.settings.TestContexts.Plain;
import io.macula.gossip.service.GossipClusterBuilderCustomizer;
import io.macula.gossip.testing.Loopback;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests an application's test that starts its node with real sockets, although a setting
 * refers to an unset variable. The start fails only if the default could reach more
 * hosts, or reach them with less protection.
 */
@Tag("slow")
class ManualStartContractIT {

	private static final String UNSET = "=${PRODUCTION_VALUE}";

	/**
	 * With this setting a node is not confined to loopback, but still sends only there.
	 */
	private static final String EXPOSED = "distribution.listen-on=all";

	@ParameterizedTest
	@ValueSource(strings = { "enabled", "standalone", "addr", "port", "protocol", "ttl", "environment", "peer-exchange",
			"connection-mode", "distribution.embedded-epmd", "distribution.epmd-port", "distribution.connect-to",
			"distribution.encryption", "distribution.ssl.bundle" })
	void startShouldFailIfTheDefaultIsWider(String setting) throws Exception {
		assertRefused(Plain.class, setting, EXPOSED);
	}

	@ParameterizedTest
	@ValueSource(strings = { "node-name", "erlang-nodes", "peers", "advertised-host", "interval", "distribution.port",
			"trust-open-cluster" })
	void startShouldSucceedIfTheDefaultWidensNothing(String setting) throws Exception {
		assertStarts(Plain.class, setting + UNSET, EXPOSED);
	}

	@ParameterizedTest
	@ValueSource(strings = { "interfaces=127.0.0.0/8", "peers=localhost", "erlang-nodes=app@127.0.0.1" })
	void startShouldSucceedIfTheNodeIsConfinedToLoopback(String setting) throws Exception {
		assertStarts(Plain.class, "environment" + UNSET, setting);
		assertStarts(WithJasypt.class, "environment" + UNSET, setting);
	}

	@Test
	void startShouldSucceedIfACustomizerReplacesTheValues() throws Exception {
		assertStarts(Customized.class, "peers" + UNSET, "interfaces" + UNSET, "environment" + UNSET, EXPOSED);
	}

	/**
	 * These nodes would reach other hosts. They broadcast on a port that is taken, so
	 * they send nothing even if the guard is broken.
	 */
	@ParameterizedTest
	@CsvSource({ "interfaces, peers=", "peers, interfaces=", "peers[1], interfaces= peers[0]=127.0.0.1",
			"environment, peers=192.0.2.77", "environment, erlang-nodes=app@192.0.2.77" })
	void startShouldFailIfTheNodeCouldReachOtherHosts(String setting, String other) throws Exception {
		try (DatagramSocket taken = new DatagramSocket()) {
			for (Class<?> test : List.of(Plain.class, WithJasypt.class)) {
				assertRefused(test, setting,
						(other + " addr=255.255.255.255 ttl=1 port=" + taken.getLocalPort()).split(" "));
			}
		}
	}

	/**
	 * The port is taken, so that the node passes the guard but sends nothing.
	 */
	@Test
	void guardShouldAcceptPeersThatACustomizerHasCleared() throws Exception {
		try (DatagramSocket taken = new DatagramSocket()) {
			TestContexts.load(WithoutPeers.class,
					onLoopback(Stream.of("peers" + UNSET, "interfaces=", "addr=255.255.255.255", "ttl=1",
							"port=" + taken.getLocalPort())),
					(context) -> assertThatException().isThrownBy(Cluster.service(context)::start)
						.withMessageContaining("cannot be bound"));
		}
	}

	@Test
	void guardShouldApplyWhenACustomizerTurnsTheStandaloneModeOff() throws Exception {
		assertRefused(WithoutPeers.class, "environment", "standalone=true", EXPOSED);
		assertStarts(WithoutPeers.class, "distribution.ssl.bundle" + UNSET, "standalone=true", EXPOSED);
	}

	private static void assertStarts(Class<?> test, String... settings) throws Exception {
		TestContexts.load(test, onLoopback(Stream.of(settings)), (context) -> {
			Cluster.service(context).start();
			assertThat(Cluster.service(context).isRunning()).isTrue();
		});
	}

	private static void assertRefused(Class<?> test, String unset, String... settings) throws Exception {
		TestContexts.load(test, onLoopback(Stream.concat(Stream.of(settings), Stream.of(unset + UNSET))),
				(context) -> assertThatException().isThrownBy(Cluster.service(context)::start)
					.withMessageContainingAll(unset, "PRODUCTION_VALUE"));
	}

	private static Stream<String> onLoopback(Stream<String> overrides) {
		return Stream.concat(Stream.of("interfaces=127.0.0.1", "ttl=0", "port=" + Loopback.freePort(),
				"distribution.epmd-port=" + Loopback.freePort()), overrides)
			.map("macula.gossip."::concat);
	}

	@EnableEncryptableProperties
	static class WithJasypt extends Plain {

	}

	static class NoPeers {

		@Bean
		GossipClusterBuilderCustomizer noPeers() {
			return (builder) -> builder.standalone(false).peers(List.of());
		}

	}

	@Import(NoPeers.class)
	static class WithoutPeers extends Plain {

	}

	static class Replacements {

		@Bean
		GossipClusterBuilderCustomizer replacements() {
			return (builder) -> builder.peers(List.of())
				.interfaces(List.of("127.0.0.1"))
				.environment("test")
				.autoStartup(true);
		}

	}

	@Import(Replacements.class)
	static class Customized extends Plain {

	}

}
