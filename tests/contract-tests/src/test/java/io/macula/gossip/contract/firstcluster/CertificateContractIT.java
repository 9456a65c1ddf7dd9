package io.macula.gossip.contract.firstcluster;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.Security;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLSocket;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.TestCertificates;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests nodes that link with an SSL bundle. Both sides present the key that the bundle
 * names, and a node accepts only the protocols that a server of its JVM would.
 */
@Tag("slow")
class CertificateContractIT {

	private static final String PASSWORD = "changeit";

	private static final String KEY_MANAGER = "ssl.KeyManagerFactory.algorithm";

	@TempDir
	private static Path nodesDirectory;

	@TempDir
	private static Path webDirectory;

	/** The authority that the nodes trust. */
	private static TestCertificates nodes;

	/** The authority of the web server's keys. */
	private static TestCertificates web;

	private final String keyManager = KeyManagerFactory.getDefaultAlgorithm();

	private final Cluster cluster = Cluster.onLoopback();

	@BeforeAll
	static void issueCertificates() throws Exception {
		nodes = TestCertificates.create(nodesDirectory);
		nodes.issue("rsa", "ip:127.0.0.1", "RSA");
		web = TestCertificates.create(webDirectory);
		web.issue("rsa", "ip:127.0.0.1", "RSA");
		nodes.erlangOptions();
	}

	@AfterEach
	void close() {
		this.cluster.close();
		Security.setProperty(KEY_MANAGER, this.keyManager);
	}

	/**
	 * The entry "node" of each authority has an EC key.
	 */
	@ParameterizedTest
	@CsvSource({ "node, node, gossip, SunX509", "node, rsa, gossip, SunX509", "rsa, node, gossip, SunX509",
			"rsa, rsa, gossip, SunX509", "rsa, node, GOSSIP, SunX509", "rsa, node, gossip, PKIX",
			"node, , gossip, SunX509", "node, , GOSSIP, PKIX", "node, , , SunX509" })
	void nodesShouldPresentTheNamedKey(String gossipKey, String serverKey, String alias, String keyManager)
			throws Exception {
		Security.setProperty(KEY_MANAGER, keyManager);
		String[] bundle = bundle(keystore(gossipKey, serverKey));
		assertLink((alias != null)
				? StringUtils.addStringToArray(bundle, "spring.ssl.bundle.jks.links.key.alias=" + alias) : bundle);
	}

	@Test
	void nodesWithAPemBundleShouldLink() {
		String prefix = "spring.ssl.bundle.pem.links.";
		assertLink("macula.gossip.distribution.ssl.bundle=links", prefix + "key.alias=gossip",
				prefix + "keystore.certificate=" + nodesDirectory.resolve("node.pem").toUri(),
				prefix + "keystore.private-key=" + nodesDirectory.resolve("node-key.pem").toUri(),
				prefix + "truststore.certificate=" + nodesDirectory.resolve("ca.pem").toUri());
	}

	@ParameterizedTest
	@CsvSource({ "-Djdk.tls.server.protocols=TLSv1.3, , TLSv1.3",
			"-Djdk.tls.client.protocols=TLSv1.3, , TLSv1.2 TLSv1.3",
			"-Djdk.tls.server.protocols=TLSv1.3, 'TLSv1.2,TLSv1.3', TLSv1.2 TLSv1.3",
			"-Djdk.tls.server.protocols=TLSv1.3 -Djdk.tls.server.cipherSuites=TLS_AES_256_GCM_SHA384, 'TLSv1.2,TLSv1.3', TLSv1.3" })
	void nodeShouldAcceptTheProtocolsOfAServer(String option, String enabled, String accepted) throws Exception {
		int port = Loopback.freePort();
		List<String> command = ChildProcess.java(SpringApplication.class.getName(),
				"--spring.main.sources=" + Node.class.getName());
		command.addAll(1, List.of(option.split(" ")));
		command.addAll(arguments(bundle(keystore("node", null))));
		command.addAll(arguments("macula.gossip.interfaces=127.0.0.1", "macula.gossip.ttl=0",
				"macula.gossip.port=" + Loopback.freePort(), "macula.gossip.distribution.port=" + port,
				"macula.gossip.distribution.epmd-port=" + Loopback.freePort(), "spring.main.keep-alive=true"));
		if (enabled != null) {
			command.add("--spring.ssl.bundle.jks.links.options.enabled-protocols=" + enabled);
		}
		try (ChildProcess node = new ChildProcess(command)) {
			node.awaitLine((line) -> line.contains("Started SpringApplication"));
			List<String> protocols = new ArrayList<>();
			for (String protocol : List.of("TLSv1.2", "TLSv1.3")) {
				if (accepts(port, protocol)) {
					protocols.add(protocol);
				}
			}
			assertThat(protocols).containsExactly(accepted.split(" "));
		}
	}

	private static boolean accepts(int port, String protocol) throws Exception {
		try (SSLSocket socket = (SSLSocket) nodes.context().getSocketFactory().createSocket("127.0.0.1", port)) {
			socket.setEnabledProtocols(new String[] { protocol });
			try {
				socket.startHandshake();
				return true;
			}
			catch (IOException ex) {
				return false;
			}
		}
	}

	private void assertLink(String... properties) {
		List<ApplicationContext> both = new ArrayList<>();
		while (both.size() < 2) {
			both.add(this.cluster.configure(new SpringApplicationBuilder(Node.class), (beans) -> {
			}).run(arguments(properties).toArray(String[]::new)));
		}
		Awaitility.await()
			.atMost(Duration.ofSeconds(15))
			.until(() -> both.stream().allMatch((node) -> Cluster.service(node).getConnected().size() == 1));
	}

	private static List<String> arguments(String... properties) {
		return Stream.of(properties).map("--"::concat).toList();
	}

	private static String[] bundle(Path keystore) throws Exception {
		KeyStore trusted = empty();
		trusted.setCertificateEntry("ca", load(nodes).getCertificate("ca"));
		String prefix = "spring.ssl.bundle.jks.links.";
		return new String[] { "macula.gossip.distribution.ssl.bundle=links",
				prefix + "keystore.location=" + keystore.toUri(), prefix + "keystore.password=" + PASSWORD,
				prefix + "truststore.location=" + save(trusted).toUri(), prefix + "truststore.password=" + PASSWORD };
	}

	private static Path keystore(String gossipKey, String serverKey) throws Exception {
		KeyStore store = empty();
		char[] password = PASSWORD.toCharArray();
		if (serverKey != null) {
			KeyStore from = load(web);
			store.setKeyEntry("server", from.getKey(serverKey, password), password,
					from.getCertificateChain(serverKey));
		}
		KeyStore from = load(nodes);
		store.setKeyEntry("gossip", from.getKey(gossipKey, password), password, from.getCertificateChain(gossipKey));
		return save(store);
	}

	private static KeyStore empty() throws Exception {
		KeyStore store = KeyStore.getInstance("PKCS12");
		store.load(null, null);
		return store;
	}

	private static KeyStore load(TestCertificates certificates) throws Exception {
		return KeyStore.getInstance(certificates.store().toFile(), PASSWORD.toCharArray());
	}

	private static Path save(KeyStore store) throws Exception {
		Path file = Files.createTempFile(nodesDirectory, "store", ".p12");
		try (OutputStream output = Files.newOutputStream(file)) {
			store.store(output, PASSWORD.toCharArray());
		}
		return file;
	}

	@EnableAutoConfiguration
	static class Node {

	}

}
