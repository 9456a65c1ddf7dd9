package io.macula.gossip.discovery;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import javax.net.ssl.SSLHandshakeException;

import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Ipv6;
import io.macula.gossip.testing.LoopbackAliases;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests that an instance publishes the addresses on which its servers really listen.
 */
class InstanceAddressIT {

	private static final Applications applications = new Applications();

	private static ConfigurableApplicationContext caller;

	@BeforeAll
	static void start() {
		caller = applications.start("caller", Caller.class);
	}

	@AfterAll
	static void close() {
		applications.close();
	}

	@ParameterizedTest
	@CsvSource({ "ip:127.0.0.1, '', true", "dns:localhost, '', false", "dns:localhost, localhost, true" })
	void httpsInstanceShouldBeCallableOnlyIfItsCertificateMatchesThePublishedHost(String names, String host,
			boolean callable, @TempDir Path directory) {
		Path keyStore = directory.resolve("server.p12");
		ChildProcess.Result keytool = ChildProcess.run(List.of(
				Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair", "-keyalg", "EC",
				"-dname", "CN=test", "-ext", "SAN=" + names, "-storepass", "secret", "-keystore", keyStore.toString()));
		assertThat(keytool.status()).as(keytool.output()).isZero();
		String name = "secure-" + callable + host;
		String bundle = "spring.ssl.bundle.jks.server.";
		try (ConfigurableApplicationContext server = applications.start(name, OrdersApplication.class,
				"macula.gossip.discovery.host=" + host, bundle + "keystore.location=" + keyStore.toUri(),
				bundle + "keystore.password=secret",
				"spring.ssl.bundle.jks.client.truststore.location=" + keyStore.toUri(),
				"spring.ssl.bundle.jks.client.truststore.password=secret", "server.ssl.bundle=server",
				"server.servlet.context-path=/shop", "management.endpoints.web.path-mapping.health=status")) {
			RestClient client = RestClient.builder()
				.requestFactory(new JdkClientHttpRequestFactory(HttpClient.newBuilder()
					.sslContext(server.getBean(SslBundles.class).getBundle("client").createSslContext())
					.build()))
				.build();
			ServiceInstance instance = instance(name);
			assertThat(instance.isSecure()).isTrue();
			if (!callable) {
				assertThatException().isThrownBy(() -> get(client, healthUrl(instance)))
					.withCauseInstanceOf(SSLHandshakeException.class);
				return;
			}
			assertThat(get(client, instance.getUri() + instance.getMetadata().get("http.context-path") + "/label"))
				.isEqualTo("orders");
			assertThat(get(client, healthUrl(instance))).contains("UP");
		}
	}

	@Test
	void whenManagementServerHasItsOwnPortShouldPublishThatPortInTheMetadata() {
		try (ConfigurableApplicationContext server = applications.start("managed", OrdersApplication.class,
				"server.servlet.context-path=/shop", "management.server.port=0", "management.server.address=127.0.0.1",
				"management.server.base-path=/admin")) {
			String healthUrl = healthUrl(instance("managed"));
			assertThat(healthUrl).doesNotContain(":" + Applications.port(server) + "/")
				.endsWith("/admin/actuator/health");
			assertThat(get(RestClient.create(), healthUrl)).contains("UP");
		}
	}

	@Test
	@Requires(LoopbackAliases.class)
	void instanceShouldPublishTheAddressThatItsWebServerListensOn() {
		assertReachedAt("alias", "127.0.0.52", "127.0.0.52");
	}

	@Test
	@Requires(Ipv6.class)
	void whenWebServerListensOnIpv6ShouldBeReachableThroughDiscovery() {
		assertReachedAt("six", "::1", "[::1]");
	}

	@Test
	void whenDiscoveryHostAndPortAreConfiguredShouldPublishTheConfiguredValues() {
		try (ConfigurableApplicationContext server = applications.start("mapped", OrdersApplication.class,
				"macula.gossip.discovery.host=mapped.invalid", "macula.gossip.discovery.port=18080")) {
			assertThat(healthUrl(instance("mapped"))).isEqualTo("http://mapped.invalid:18080/actuator/health");
		}
	}

	@Test
	void whenEnvironmentIsRefreshedShouldPublishTheChangedMetadata(@TempDir Path directory) throws IOException {
		Path file = Files.writeString(directory.resolve("extra.properties"),
				"macula.gossip.metadata.zone=north\nmacula.gossip.metadata.canary=true");
		try (ConfigurableApplicationContext server = applications.start("refreshed", OrdersApplication.class,
				"spring.config.import=" + file.toUri(), "management.endpoints.web.exposure.include=refresh")) {
			assertThat(instance("refreshed").getMetadata()).containsEntry("zone", "north").containsKey("canary");
			Files.writeString(file, "macula.gossip.metadata.zone=south");
			RestClient.create()
				.post()
				.uri("http://127.0.0.1:{port}/actuator/refresh", Applications.port(server))
				.contentType(MediaType.APPLICATION_JSON)
				.retrieve()
				.toBodilessEntity();
			Awaitility.await()
				.untilAsserted(() -> assertThat(instance("refreshed").getMetadata()).containsEntry("zone", "south")
					.doesNotContainKey("canary"));
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void refreshShouldLogTheNamesOfChangedPropertiesThatNeedARestart(@TempDir Path directory, CapturedOutput output)
			throws IOException {
		String unchanged = """
				macula.gossip.accepted-secrets=${vault.next}
				macula.gossip.node-name=n${random.int(1000000)}@127.0.0.1
				macula.gossip.discovery.port=${local.server.port:8080}
				""";
		Path file = Files.writeString(directory.resolve("extra.properties"),
				unchanged + "vault.next=the first long text");
		try (ConfigurableApplicationContext server = applications.start("rotated", OrdersApplication.class,
				"spring.config.import=" + file.toUri())) {
			ContextRefresher refresher = server.getBean(ContextRefresher.class);
			Files.writeString(file, unchanged
					+ "vault.next=the first long text\nmacula.gossip.metadata.zone=south\nmacula.gossip.drain.timeout=2000");
			refresher.refresh();
			assertThat(output.getOut()).doesNotContain("A refresh has changed");
			Files.writeString(file,
					unchanged + "vault.next=the second long text\nmacula.gossip.leader.candidate=false");
			refresher.refresh();
			refresher.refresh();
			assertThat(output.getOut())
				.containsOnlyOnce(
						"A refresh has changed macula.gossip.accepted-secrets, macula.gossip.leader.candidate.")
				.doesNotContain("long text");
		}
	}

	private static void assertReachedAt(String name, String address, String host) {
		try (ConfigurableApplicationContext server = applications.start(name, OrdersApplication.class,
				"server.address=" + address)) {
			assertThat(instance(name).getHost()).isEqualTo(host);
			assertThat(get(caller.getBean(RestClient.Builder.class).build(), "http://" + name + "/label"))
				.isEqualTo("orders");
		}
	}

	private static ServiceInstance instance(String name) {
		DiscoveryClient discovery = caller.getBean(DiscoveryClient.class);
		return Awaitility.await().until(() -> discovery.getInstances(name), (found) -> !found.isEmpty()).get(0);
	}

	private static String healthUrl(ServiceInstance instance) {
		Map<String, String> metadata = instance.getMetadata();
		return "%s://%s:%s%s/%s".formatted(instance.getScheme(), instance.getHost(), metadata.get("management.port"),
				metadata.get("management.context-path"), metadata.get("health.path"));
	}

	private static String get(RestClient client, String uri) {
		return client.get().uri(uri).retrieve().body(String.class);
	}

}
