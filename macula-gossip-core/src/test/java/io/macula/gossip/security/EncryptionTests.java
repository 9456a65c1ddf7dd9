package io.macula.gossip.security;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.Provider;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

import io.macula.gossip.ConnectTo;
import io.macula.gossip.ConnectionMode;
import io.macula.gossip.Encryption;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for when links are encrypted in a cluster that has a key but no certificates.
 */
@ExtendWith(OutputCaptureExtension.class)
class EncryptionTests {

	private final TestCluster cluster = new TestCluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@CsvSource({ "PREFERRED,PREFERRED,true", "PREFERRED,REQUIRED,true", "PREFERRED,OFF,false", "OFF,OFF,false" })
	void linkShouldBeEncryptedOnlyIfBothNodesEnableEncryption(Encryption first, Encryption second, boolean encrypted) {
		GossipClusterService node = node("a", first);
		assertLinked(node, node("b", second), encrypted);
		assertThat(node.getConnected()).extracting(node::isEncrypted).containsExactly(encrypted);
	}

	@ParameterizedTest
	@EnumSource(ConnectTo.class)
	void linksShouldBeEncryptedForEveryValueOfTheConnectToProperty(ConnectTo rule) {
		UnaryOperator<GossipClusterBuilder> settings = (builder) -> builder.secret("hush")
			.links((links) -> links.setConnectTo(rule));
		assertLinked(node("a", settings), node("b", settings), true);
	}

	@Test
	void whenOnlyOneNodeHasRotatedItsSecretShouldStillEncryptTheLink() {
		assertLinked(node("a", (builder) -> builder.secret("old")),
				node("b", (builder) -> builder.secret("new").acceptedSecrets(List.of("old"))), true);
	}

	@Test
	void whenOnlySomeNodesHaveASecretShouldEncryptOnlyTheLinksBetweenThoseNodes() {
		UnaryOperator<GossipClusterBuilder> transitional = (builder) -> builder.secret("hush")
			.links((links) -> links.setAcceptedCookies(List.of("macula")));
		GossipClusterService first = node("a", transitional);
		assertLinked(first, node("b", transitional), true);
		assertLinked(first, node("c", UnaryOperator.identity()), false);
	}

	@Test
	void nodeThatRequiresEncryptionShouldExplainWhyItRefusesAnUnencryptedLink(CapturedOutput output) {
		GossipClusterService strict = node("a", Encryption.REQUIRED);
		GossipClusterService clear = node("b", Encryption.OFF);
		strict.start();
		clear.start();
		String reason = "macula.gossip.distribution.encryption is 'required'";
		Awaitility.await().during(Duration.ofSeconds(1)).untilAsserted(() -> {
			assertThat(strict.explain(clear.getNodeName())).asString().contains(reason);
			assertThat(output.getOut()).containsPattern("WARN.*b@127.0.0.1.*" + reason);
		});
		assertThat(strict.getConnected()).isEmpty();
	}

	@Test
	void whenEncryptionIsRequiredWithoutAKeyShouldRejectTheConfiguration() {
		assertThatExceptionOfType(GossipConfigurationException.class)
			.isThrownBy(
					() -> node("a", (builder) -> builder.links((links) -> links.setEncryption(Encryption.REQUIRED))))
			.withMessageContainingAll("distribution.encryption", "macula.gossip.secret");
	}

	@Test
	void whenTheJvmLacksEllipticCurveSupportShouldRefuseToLinkInClear(CapturedOutput output) {
		Provider curves = Security.getProvider("SunEC");
		int position = List.of(Security.getProviders()).indexOf(curves) + 1;
		Security.removeProvider(curves.getName());
		GossipClusterService limited;
		try {
			limited = node("a", Encryption.PREFERRED);
			Awaitility.await().until(() -> output.getOut().contains("jdk.crypto.ec"));
		}
		finally {
			Security.insertProviderAt(curves, position);
		}
		GossipClusterService other = node("b", Encryption.OFF);
		limited.start();
		other.start();
		Awaitility.await().until(() -> limited.getDiscovered().contains(other.getNodeName()));
		Awaitility.await().during(Duration.ofSeconds(1)).until(() -> limited.getConnected().isEmpty());
		assertThat(limited.getStatus().problems()).anyMatch((problem) -> problem.contains("encryption=off"));
	}

	@Test
	void stalledTlsHandshakeShouldTimeOutWithoutBlockingOtherLinks() throws IOException {
		int port = Loopback.freePort();
		GossipClusterService node = node("a",
				(builder) -> builder.secret("hush").links((links) -> links.setPort(port)));
		node.start();
		try (Socket stalled = new Socket(InetAddress.getLoopbackAddress(), port)) {
			stalled.setSoTimeout(60_000);
			stalled.getOutputStream().write(new byte[] { 22, 3, 3, 1, 0, 1 });
			assertLinked(node, node("b", Encryption.PREFERRED), true);
			assertThat(stalled.getInputStream().read()).isEqualTo(-1);
		}
	}

	private static void assertLinked(GossipClusterService first, GossipClusterService second, boolean encrypted) {
		first.start();
		second.start();
		Awaitility.await()
			.until(() -> first.getConnected().contains(second.getNodeName())
					&& second.getConnected().contains(first.getNodeName()));
		assertThat(first.isEncrypted(second.getNodeName())).isEqualTo(encrypted);
		assertThat(second.isEncrypted(first.getNodeName())).isEqualTo(encrypted);
	}

	private GossipClusterService node(String name, Encryption encryption) {
		return node(name, (builder) -> builder.secret("hush").links((links) -> links.setEncryption(encryption)));
	}

	private GossipClusterService node(String name, UnaryOperator<GossipClusterBuilder> settings) {
		return this.cluster.node(name + "@127.0.0.1", (builder) -> settings
			.apply(builder.connectionMode(ConnectionMode.DISTRIBUTION).interval(Duration.ofMillis(500))));
	}

}
