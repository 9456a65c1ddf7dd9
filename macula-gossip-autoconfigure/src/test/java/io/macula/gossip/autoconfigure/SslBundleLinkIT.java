package io.macula.gossip.autoconfigure;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.testing.Beam;
import io.macula.gossip.testing.BeamNode;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.LoopbackAliases;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.RequiresBeam;
import io.macula.gossip.testing.TestCertificates;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslBundleRegistrar;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for links that use TLS from one of the application's SSL bundles.
 */
@Timeout(60)
@Tag("slow")
class SslBundleLinkIT {

	@TempDir
	private Path directory;

	@TempDir
	private Path renewed;

	private ApplicationContextRunner plain;

	@BeforeEach
	void choosePorts() {
		this.plain = new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class, SslAutoConfiguration.class))
			.withPropertyValues("macula.gossip.interfaces=127.0.0.1", "macula.gossip.port=" + Loopback.freePort(),
					"macula.gossip.distribution.cookie=cookie",
					"macula.gossip.distribution.epmd-port=" + Loopback.freePort());
	}

	@Test
	void applicationWithAnSslBundleShouldLinkOnlyWithNodesThatUseTls() throws Exception {
		TestCertificates certificates = TestCertificates.create(this.directory);
		ApplicationContextRunner secure = secure(certificates);
		secure.withPropertyValues("macula.gossip.node-name=a@127.0.0.1")
			.run((first) -> secure.withPropertyValues("macula.gossip.node-name=b@127.0.0.1")
				.run((second) -> this.plain.withPropertyValues("macula.gossip.node-name=c@127.0.0.1").run((third) -> {
					GossipClusterService a = service(first);
					GossipClusterService c = service(third);
					Awaitility.await().until(() -> a.getConnected().size() == 1 && a.getDiscovered().size() == 2);
					assertThat(a.getConnected()).extracting((name) -> name.value()).containsExactly("b@127.0.0.1");
					assertThat(c.getConnected()).isEmpty();
				})));
	}

	@Test
	void updatedSslBundleShouldApplyOnlyToNewLinks() throws Exception {
		ApplicationContextRunner before = secure(TestCertificates.create(this.directory));
		ApplicationContextRunner after = secure(TestCertificates.create(this.renewed));
		NodeName b = NodeName.of("b@127.0.0.1");
		NodeName c = NodeName.of("c@127.0.0.1");
		before.withPropertyValues("macula.gossip.node-name=a@127.0.0.1")
			.run((first) -> before.withPropertyValues("macula.gossip.node-name=" + b).run((second) -> {
				GossipClusterService a = service(first);
				Awaitility.await().until(() -> a.getConnected().contains(b));
				Instant since = connectedAt(a, b);
				after.withPropertyValues("macula.gossip.enabled=false")
					.run((third) -> first.getBean(SslBundleRegistry.class)
						.updateBundle("links", third.getBean(SslBundles.class).getBundle("links")));
				after.withPropertyValues("macula.gossip.node-name=" + c).run((third) -> {
					Awaitility.await().until(() -> a.getConnected().contains(c));
					assertThat(connectedAt(a, b)).isEqualTo(since);
					assertThat(service(second).getConnected()).extracting(NodeName::value)
						.containsExactly("a@127.0.0.1");
				});
			}));
	}

	@Test
	void whenUpdatedBundleHasNoTruststoreShouldKeepPreviousBundle() throws Exception {
		ApplicationContextRunner secure = secure(TestCertificates.create(this.directory));
		secure.withPropertyValues("macula.gossip.node-name=a@127.0.0.1").run((first) -> {
			SslBundle bundle = first.getBean(SslBundles.class).getBundle("links");
			SslStoreBundle keysAlone = SslStoreBundle.of(bundle.getStores().getKeyStore(), "changeit", null);
			first.getBean(SslBundleRegistry.class).updateBundle("links", SslBundle.of(keysAlone, bundle.getKey()));
			secure.withPropertyValues("macula.gossip.node-name=b@127.0.0.1")
				.run((second) -> Awaitility.await().until(() -> service(first).getConnected().size() == 1));
		});
	}

	@Test
	void whenBundleHasNoTruststoreShouldFailAtStartUpAndSayWhatToSet() throws Exception {
		ApplicationContextRunner secure = withKeystoreOnly(TestCertificates.create(this.directory));
		secure.withPropertyValues("macula.gossip.node-name=a@127.0.0.1")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOfSatisfying(GossipConfigurationException.class, (ex) -> {
					assertThat(ex.getSetting()).isEqualTo("distribution.ssl.bundle");
					assertThat(ex.getProblem()).contains("'links'", "no truststore");
					assertThat(ex.getRemedy()).contains("truststore")
						.contains("spring.ssl.bundle.jks.links.truststore.location")
						.contains("spring.ssl.bundle.pem.links.truststore.certificate");
				}));
	}

	@Test
	void whenBundleProvidesItsOwnTrustManagersShouldNotRequireATruststore() throws Exception {
		secure(TestCertificates.create(this.directory)).run((context) -> {
			SslBundle bundle = context.getBean(SslBundles.class).getBundle("links");
			SslManagerBundle managers = SslManagerBundle.of(bundle.getManagers().getKeyManagerFactory(),
					bundle.getManagers().getTrustManagerFactory());
			this.plain.withPropertyValues("macula.gossip.distribution.ssl.bundle=own")
				.withBean(SslBundleRegistrar.class,
						() -> (registry) -> registry.registerBundle("own",
								SslBundle.of(SslStoreBundle.NONE, null, null, null, managers)))
				.run((other) -> assertThat(other).hasNotFailed());
		});
	}

	@Test
	@Requires(LoopbackAliases.class)
	void hostVerificationShouldRefuseANodeWhoseCertificateNamesAnotherHost() throws Exception {
		TestCertificates certificates = TestCertificates.create(this.directory);
		ApplicationContextRunner strict = secure(certificates)
			.withPropertyValues("macula.gossip.distribution.ssl.verify-host=true");
		strict.withPropertyValues("macula.gossip.node-name=a@127.0.0.1")
			.run((first) -> strict.withPropertyValues("macula.gossip.node-name=b@localhost")
				.run((second) -> strict.withPropertyValues("macula.gossip.node-name=c@127.0.0.2").run((third) -> {
					GossipClusterService a = service(first);
					Awaitility.await().until(() -> a.getConnected().size() == 1 && a.getDiscovered().size() == 2);
					assertThat(a.getConnected()).extracting(NodeName::value).containsExactly("b@localhost");
					assertThat(service(third).getConnected()).isEmpty();
				})));
	}

	@RequiresBeam
	@ParameterizedTest
	@CsvSource({ "dns:localhost,true", "dns:other.test,false" })
	@ExtendWith(OutputCaptureExtension.class)
	void shouldLinkWithAnErlangNodeOnlyIfItsCertificateMatchesItsHostName(String hosts, boolean links,
			CapturedOutput output) throws Exception {
		TestCertificates certificates = TestCertificates.create(this.directory);
		certificates.issue("store", hosts);
		int epmdPort = Loopback.freePort();
		secure(certificates)
			.withPropertyValues("macula.gossip.distribution.ssl.verify-host=true",
					"macula.gossip.node-name=a@localhost", "macula.gossip.distribution.cookie=epmdtests",
					"macula.gossip.distribution.epmd-port=" + epmdPort, "macula.gossip.erlang-nodes=store@localhost")
			.run((context) -> {
				Beam.awaitEpmd(epmdPort);
				try (BeamNode beam = BeamNode.start(epmdPort, "-sname", "store@localhost", "-start_epmd", "false",
						"-proto_dist", "inet_tls", "-ssl_dist_optfile",
						certificates.erlangOptions("store").toString())) {
					Awaitility.await()
						.until(() -> links ? !service(context).getConnected().isEmpty()
								: output.getOut().contains("Cannot link"));
					if (links) {
						beam.awaitLink("a@localhost");
					}
					assertThat(beam.eval("nodes(hidden)")).isEqualTo(links ? "[a@localhost]" : "[]");
				}
			});
	}

	private ApplicationContextRunner secure(TestCertificates certificates) {
		return withKeystoreOnly(certificates).withPropertyValues(
				"spring.ssl.bundle.jks.links.truststore.location=" + certificates.store().toUri(),
				"spring.ssl.bundle.jks.links.truststore.password=changeit");
	}

	private ApplicationContextRunner withKeystoreOnly(TestCertificates certificates) {
		return this.plain.withPropertyValues("spring.ssl.bundle.jks.links.key.alias=node",
				"spring.ssl.bundle.jks.links.keystore.location=" + certificates.store().toUri(),
				"spring.ssl.bundle.jks.links.keystore.password=changeit",
				"macula.gossip.distribution.ssl.bundle=links");
	}

	private static Instant connectedAt(GossipClusterService service, NodeName name) {
		return service.getNodes()
			.stream()
			.filter((node) -> node.name().equals(name))
			.map(GossipNode::connectedAt)
			.filter(Objects::nonNull)
			.findFirst()
			.orElseThrow();
	}

	private static GossipClusterService service(ApplicationContext context) {
		return context.getBean(GossipClusterService.class);
	}

}
