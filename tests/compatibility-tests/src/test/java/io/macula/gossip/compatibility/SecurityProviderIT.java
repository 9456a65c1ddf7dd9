package io.macula.gossip.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for links between JVMs that have different security providers or crypto policies.
 */
@Timeout(180)
@Tag("slow")
class SecurityProviderIT {

	private static final String CLUSTER = "/actuator/gossip/default";

	private static final String CANNOT_ENCRYPT = "This JVM cannot encrypt links";

	private static final Map<String, String> PROVIDERS = Map.of("bcprov-jdk18on",
			"org.bouncycastle.jce.provider.BouncyCastleProvider", "bctls-jdk18on",
			"org.bouncycastle.jsse.provider.BouncyCastleJsseProvider", "bc-fips",
			"org.bouncycastle.jcajce.provider.BouncyCastleFipsProvider", "conscrypt-openjdk-uber",
			"org.conscrypt.OpenSSLProvider");

	private static final Node.Cluster cluster = new Node.Cluster(true);

	private static Node ordinary;

	@TempDir
	private Path directory;

	@BeforeAll
	static void startOrdinaryNode() {
		ordinary = Node.of(Build.CURRENT, List.of(), List.of("-Djdk.tls.namedGroups=x25519"), cluster);
	}

	@AfterAll
	static void stopOrdinaryNode() {
		ordinary.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "bcprov-jdk18on", "bctls-jdk18on bcprov-jdk18on bcutil-jdk18on", "bc-fips" })
	void whenBouncyCastleIsTheFirstProviderShouldEncryptLinks(String jars) throws Exception {
		try (Node node = start(jars, "SSLv3")) {
			node.awaitLinkWith(ordinary);
			assertThat(node.<Boolean>read(CLUSTER, "$.members[0].encrypted")).isTrue();
			assertThat(node.log()).doesNotContain(CANNOT_ENCRYPT);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "Ed25519", "TLSv1.3" })
	void nodeThatCannotEncryptShouldNotLinkAndBeDown(String disabled) throws Exception {
		try (Node limited = start("bcprov-jdk18on", disabled,
				"-Dmanagement.endpoint.health.status.http-mapping.down=200")) {
			limited.awaitStart();
			Awaitility.await()
				.untilAsserted(
						() -> assertThat(limited.<List<String>>read(CLUSTER, "$.members[*].lastError")).asString()
							.contains(CANNOT_ENCRYPT));
			assertThat(limited.get("/actuator/health/gossip")).contains("DOWN", CANNOT_ENCRYPT, "encryption=off");
			assertThat(limited.log()).contains(CANNOT_ENCRYPT).doesNotContain(" is up", "first security provider");
			assertThat(limited.log() + ordinary.log()).doesNotContain("this node's secret");
		}
	}

	@ParameterizedTest
	@CsvSource({ "conscrypt-openjdk-uber, SSLv3, 'first security provider, Conscrypt'", "'', TLSv1.3, ssl.bundle" })
	@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
	void nodeThatCannotEncryptShouldNotLead(String jars, String disabled, String advice) throws Exception {
		try (Node limited = start(jars, disabled, "-Dmacula.gossip.leader.enabled=true",
				"-Dspring.application.name=quotes")) {
			Awaitility.await()
				.atMost(Duration.ofMinutes(2))
				.until(() -> limited.log().contains("has had no leader")
						|| limited.log().contains("is now the leader"));
			assertThat(limited.log()).contains(CANNOT_ENCRYPT, advice, "can neither find the leader nor lead")
				.doesNotContain("is now the leader");
		}
	}

	@Test
	@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
	void whenConscryptComesAfterTheJdksProvidersShouldEncryptLinks() throws Exception {
		List<String> providers = Stream
			.concat(Stream.of(Security.getProviders()).map(Provider::getName),
					Stream.of("org.conscrypt.OpenSSLProvider"))
			.toList();
		try (Node node = start("conscrypt-openjdk-uber", providers, "SSLv3")) {
			node.awaitLinkWith(ordinary);
			assertThat(node.<Boolean>read(CLUSTER, "$.members[0].encrypted")).isTrue();
		}
	}

	@Test
	void nodeThatCannotEncryptShouldLinkInClearWithEncryptionOff() throws Exception {
		try (Node node = start("", "TLSv1.3", "-Dmacula.gossip.distribution.encryption=off")) {
			node.awaitLinkWith(ordinary);
			assertThat(node.<Boolean>read(CLUSTER, "$.members[0].encrypted")).isFalse();
			assertThat(node.<String>read("/actuator/health", "$.status")).isEqualTo("UP");
		}
	}

	@Test
	void whenBouncyCastleHasOracleEmulationEnabledShouldEncryptLinks() throws Exception {
		try (Node node = start("bcprov-jdk18on", "SSLv3", "-Dorg.bouncycastle.emulate.oracle=true")) {
			node.awaitLinkWith(ordinary);
			assertThat(node.<Boolean>read(CLUSTER, "$.members[0].encrypted")).isTrue();
			assertThat(node.log()).doesNotContain(CANNOT_ENCRYPT);
		}
	}

	@Test
	void healthShouldBeDownWhenEncryptionIsRequiredButUnavailable() throws Exception {
		try (Node node = start("", "TLSv1.3", "-Dmacula.gossip.distribution.encryption=required",
				"-Dmanagement.endpoint.health.status.http-mapping.down=200")) {
			node.awaitStart();
			Awaitility.await()
				.atMost(Duration.ofMinutes(1))
				.untilAsserted(() -> assertThat(node.<List<String>>read(CLUSTER, "$.members[*].lastError")).asString()
					.contains(CANNOT_ENCRYPT));
			assertThat(node.get("/actuator/health/gossip")).contains("DOWN", CANNOT_ENCRYPT, "'required'");
			assertThat(node.connected()).isEmpty();
		}
	}

	@Test
	void whenNodesShareNoTlsAlgorithmShouldWarnInsteadOfLinkingUnencrypted() throws Exception {
		try (Node node = start("", "SSLv3", "-Djdk.tls.namedGroups=secp384r1")) {
			node.awaitStart();
			Awaitility.await()
				.atMost(Duration.ofMinutes(1))
				.untilAsserted(() -> assertThat(node.log()).containsPattern("WARN.*TLS handshake failed.*jdk.tls"));
			assertThat(node.log()).doesNotContain("this node's secret", "cookies differ", "no key");
			assertThat(node.connected()).isEmpty();
		}
	}

	/**
	 * Start a node in which the security providers from the given jars take precedence
	 * over the JDK's providers.
	 */
	private Node start(String jars, String disabledAlgorithm, String... options) throws IOException {
		List<String> providers = Stream
			.concat(Stream.of(jars.split(" ")).filter(PROVIDERS::containsKey).map(PROVIDERS::get),
					Stream.of(Security.getProviders()).map(Provider::getName))
			.toList();
		return start(jars, providers, disabledAlgorithm, options);
	}

	private Node start(String jars, List<String> providers, String disabledAlgorithm, String... options)
			throws IOException {
		List<String> lines = new ArrayList<>(List.of("jdk.tls.disabledAlgorithms=" + disabledAlgorithm));
		providers.forEach((provider) -> lines.add("security.provider." + lines.size() + "=" + provider));
		List<String> all = new ArrayList<>(List.of(options));
		all.add("-Djava.security.properties=" + Files.write(this.directory.resolve("java.security"), lines));
		return Node.of(Build.CURRENT,
				Stream.of(jars.split(" ")).map((jar) -> Path.of("target", "providers", jar + ".jar")).toList(), all,
				cluster);
	}

}
