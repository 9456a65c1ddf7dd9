package io.macula.gossip.contract.firstcluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.Protocol;
import io.macula.gossip.actuate.GossipEndpoint;
import io.macula.gossip.beam.ErlangRpc;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.SettingNames;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.test.GossipTestNetwork;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the scenarios of {@link FirstClusterContractIT} that need no real network. On the
 * in-memory network, every announcement comes from 127.0.0.1.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class InMemoryFirstClusterContractIT {

	private static final String UNLINKED = "keeps announcing itself";

	private final GossipTestNetwork network = new GossipTestNetwork();

	private final List<GossipClusterService> others = new ArrayList<>();

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withUserConfiguration(Application.class)
		.withBean(GossipTestNetwork.class, () -> this.network)
		.withPropertyValues("spring.application.name=orders", "spring.cache.type=simple",
				"spring.cloud.discovery.enabled=false", "spring.cloud.loadbalancer.enabled=false",
				"management.endpoints.web.exposure.include=gossip");

	@AfterEach
	void close() {
		this.others.forEach(GossipClusterService::stop);
	}

	@ParameterizedTest
	@CsvSource({ "secret=hush, WARN", "trust-open-cluster=false, WARN", "distribution.cookie=chocolate, INFO" })
	void nodeShouldLogTheReasonOnceWhenItCannotLinkToADiscoveredNode(String setting, String level,
			CapturedOutput output) {
		this.contextRunner.withPropertyValues("macula.gossip." + setting).run((context) -> {
			startOther(context, announcingAs("other@192.0.2.1"));
			this.network.advance(Duration.ofMinutes(1));
			String reason = endpoint(context).members().get(0).lastError();
			assertThat(lines(output, UNLINKED)).singleElement().asString().contains(level, "other@192.0.2.1", reason);
			assertThat(endpoint(context).warnings()).filteredOn((warning) -> warning.contains(reason))
				.hasSize(level.equals("WARN") ? 1 : 0);
			assertThat(Cluster.health(context)).startsWith("UP");
			this.network.advance(Duration.ofMinutes(3));
			close();
			this.network.advance(Duration.ofMinutes(1));
			assertThat(lines(output, UNLINKED)).hasSize(1);
			assertThat(endpoint(context).warnings()).noneMatch((warning) -> warning.contains(UNLINKED));
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "secret=hush", "trust-open-cluster=false" })
	void nodeShouldLogOnlyAFewLinesWhenFiftyLinksFailForTheSameReason(String setting, CapturedOutput output) {
		this.contextRunner.withPropertyValues("macula.gossip." + setting).run((context) -> {
			for (int i = 1; i <= 50; i++) {
				startOther(context, announcingAs("other@192.0.2." + i));
			}
			this.network.advance(Duration.ofMinutes(2));
			assertThat(lines(output, UNLINKED)).hasSizeBetween(1, 4);
			assertThat(endpoint(context).warnings()).filteredOn((warning) -> warning.contains(UNLINKED)).hasSize(50);
		});
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "trust-open-cluster=false", "secret=hush,macula.gossip.distribution.accepted-cookies=macula" })
	void inAnOpenClusterANodeOnAnotherMachineShouldBeUpButNotCalled(String settings) {
		this.contextRunner.withPropertyValues(("macula.gossip." + settings).split(",")).run((context) -> {
			GossipClusterService service = Cluster.service(context);
			NodeName remote = this.network.join("shop@192.0.2.1").name();
			assertThat(service.getConnected()).containsExactly(remote);
			assertThat(service.getTrustedNodes()).extracting(GossipNode::name).doesNotContain(remote);
			assertThat(service.isConnecting()).as("whether it prolongs joining").isFalse();
			assertThat(context.getBean(ErlangRpc.class)
				.call(remote, "erlang", "node", List.of(), String.class, Duration.ofMillis(100)))
				.failsWithin(Duration.ofSeconds(20))
				.withThrowableThat()
				.withMessageContaining("the cluster is open and the node is on another machine");
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "advertised-host", "discovery.host" })
	void hostWithAnUnderscoreShouldBeRefusedWithAnAlternative(String setting) {
		this.contextRunner.withPropertyValues("macula.gossip." + setting + "=shop_web")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContainingAll(setting, "shop_web", "underscore", "IP address", "alias"));
		this.contextRunner.withPropertyValues("macula.gossip." + setting + "=shop-web")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void nodesWithoutASecretShouldEachLogAProtocolMismatchOnce(CapturedOutput output) {
		this.contextRunner.run((context) -> {
			startOther(context, (builder) -> builder.protocol(Protocol.LIBCLUSTER).addr("230.1.1.251"));
			this.network.advance(Duration.ofMinutes(1));
			assertThat(lines(output, "macula.gossip.protocol")).hasSize(2).allMatch((line) -> line.contains("INFO"));
		});
	}

	@ParameterizedTest
	@CsvSource({ "'10.0.0.1:45892,10.0.0.2:45892', 1", "10.0.0.1:31000, 1", "'10.0.0.1,10.0.0.2', 0" })
	void starterShouldWarnWhenTwoClustersUseTheSamePeerPorts(String peers, int warnings, CapturedOutput output) {
		this.contextRunner.withUserConfiguration(SecondCluster.class)
			.withPropertyValues("macula.gossip.secret=hush", "macula.gossip.peers=" + peers)
			.run((context) -> {
				assertThat(context).hasNotFailed();
				assertThat(lines(output, "The clusters")).hasSize(warnings)
					.allSatisfy(
							(line) -> assertThat(line).contains("WARN", "'audit'", "'default'", "macula.gossip.peers")
								.doesNotContain("merge"));
			});
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			PEERS,         peers,         10.0.0.9,                    1
			PEERS,         peers[0],      10.0.0.9,                    1
			PORT,          port,          45900,                       1
			PORT,          port,          ${MACULA_GOSSIP_PORT:45900}, 1
			ENABLED,       enabled,       true,                        1
			ENABLED,       port,          45900,                       1
			PEERS_0,       peers[0],      10.0.0.9,                    1
			NODENAME,      node-name,     a@127.0.0.1,                 1
			NODE_NAME,     node-name,     a@127.0.0.1,                 1
			METADATA_ZONE, metadata.zone, north,                       1
			PEERS,         peers,         ${MACULA_GOSSIP_PEERS:},     0
			PEERS,         peers,         ${MACULA_GOSSIP_PEERS},      0
			PEERS,         port,          45900,                       0
			""")
	void emptyEnvironmentVariableShouldBeLoggedOnceWhenItOverridesAProperty(String variable, String property,
			String value, int lines, CapturedOutput output) {
		withEmptyVariable(variable, property, value).run((context) -> {
			assertThat(context).hasNotFailed();
			assertThat(lines(output, "is empty")).hasSize(lines)
				.allSatisfy((line) -> assertThat(line).contains("INFO", "MACULA_GOSSIP_" + variable + " ")
					.doesNotContain(value));
		});
	}

	@Test
	void emptyEnvironmentVariableShouldNotBeLoggedWhenAPropertyOverridesIt(CapturedOutput output) {
		withEmptyVariable("PORT", "port", "45900").withPropertyValues("macula.gossip.port=45901").run((context) -> {
			assertThat(endpoint(context).group()).endsWith("45901");
			assertThat(output).doesNotContain("is empty");
		});
	}

	@Test
	void starterShouldSuggestTheCorrectNameWhenAPropertyIsSpelledLikeAnEnvironmentVariable(CapturedOutput output)
			throws IOException {
		List<String> properties = SettingNames.all();
		String[] variables = properties.stream()
			.map((name) -> variable(name) + (name.endsWith("metadata") ? "_ZONE=x" : "=x"))
			.toArray(String[]::new);
		this.contextRunner.withPropertyValues(variables)
			.withPropertyValues("macula.gossip-metadata-cache.size=3")
			.run((context) -> assertThat(properties)
				.allSatisfy((name) -> assertThat(lines(output, "Did you mean '" + name + "'?")).singleElement()
					.asString()
					.contains(variable(name))));
	}

	/**
	 * Sets the same key, such as {@code MACULA_GOSSIP_SECRET}, in a configuration file
	 * and as an environment variable. The starter must log that the file's entry is
	 * ignored only if the two values differ.
	 */
	@ParameterizedTest
	@CsvSource(quoteCharacter = '`', textBlock = """
			SECRET,        hush,                hush,                0
			SECRET,        "hush",              hush,                0
			NODE_NAME,     a@127.0.0.1,         a@127.0.0.1,         0
			PEERS,         `10.0.0.1,10.0.0.2`, `10.0.0.1,10.0.0.2`, 0
			PEERS_0,       10.0.0.1,            10.0.0.1,            0
			METADATA_ZONE, north,               north,               0
			PORT,          45900 # a comment,   45900,               0
			SECRET,        hush,                another,             1
			""")
	void whenADotEnvEntryDiffersFromTheExportedVariableShouldLogThatItIsIgnored(String variable, String inFile,
			String exported, int lines, CapturedOutput output) {
		withVariable(variable, exported, Map.of("MACULA_GOSSIP_" + variable, inFile)).run((context) -> {
			assertThat(context).hasNotFailed();
			assertThat(lines(output, "is ignored")).hasSize(lines);
		});
	}

	@Test
	void metadataPropertyWrittenLikeAnEnvironmentVariableShouldBeReportedAsIgnored(CapturedOutput output) {
		withVariable("METADATA_RACK", "a", Map.of("MACULA_GOSSIP_METADATA_ZONE", "a"))
			.run((context) -> assertThat(lines(output, "is ignored")).hasSize(1));
	}

	@ParameterizedTest
	@ValueSource(strings = { "first-half${unset}second-half", "first-half${my.key}second-half" })
	void logShouldNotRevealASecretThatAnEmptyEnvironmentVariableOverrides(String key, CapturedOutput output) {
		LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
		logging.setLogLevel("io.macula", LogLevel.DEBUG);
		try {
			withVariable("SECRET", "", Map.of("macula.gossip.secret", "${my.key}", "my.key", key))
				.run((context) -> assertThat(context).hasFailed());
			assertThat(output).doesNotContain("first-half", "second-half");
			assertThat(lines(output, "MACULA_GOSSIP_SECRET is empty")).hasSize(1);
		}
		finally {
			logging.setLogLevel("io.macula", null);
		}
	}

	@Test
	void whenALongIntervalDelaysTheLeaderShouldNameTheInterval(CapturedOutput output) {
		try (Cluster cluster = Cluster.inMemory()) {
			cluster.start(Application.class, "macula.gossip.leader.enabled=true", "macula.gossip.interval=30s");
			Awaitility.await().until(() -> !lines(output, "no leader").isEmpty());
			assertThat(lines(output, "no leader")).singleElement()
				.asString()
				.contains("two intervals (60 s)", "macula.gossip.interval")
				.doesNotContain("peers");
		}
	}

	private static String variable(String property) {
		return property.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
	}

	private ApplicationContextRunner withEmptyVariable(String variable, String property, String value) {
		return withVariable(variable, "", Map.of("macula.gossip." + property, value));
	}

	private ApplicationContextRunner withVariable(String variable, String value, Map<String, Object> file) {
		return this.contextRunner.withInitializer((context) -> {
			MutablePropertySources sources = context.getEnvironment().getPropertySources();
			String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
			sources.replace(name, new SystemEnvironmentPropertySource(name,
					Map.of("MACULA_GOSSIP_" + variable, value, "SPRING_CLOUD_INETUTILS_IGNOREDINTERFACES", ".*")));
			sources.addLast(new MapPropertySource("application.yml", file));
		});
	}

	/**
	 * Configure a node that only announces itself. In heartbeat mode, it opens no links.
	 */
	private static UnaryOperator<GossipClusterBuilder> announcingAs(String name) {
		return (builder) -> builder.cluster("other").nodeName(name).connectionMode(ConnectionMode.HEARTBEAT);
	}

	private void startOther(ApplicationContext context, UnaryOperator<GossipClusterBuilder> settings) {
		GossipClusterService other = settings.apply(context.getBean(GossipClusterBuilder.class)).build();
		this.others.add(other);
		other.start();
	}

	private static GossipEndpoint.ClusterDescriptor endpoint(ApplicationContext context) {
		return context.getBean(GossipEndpoint.class).cluster("default");
	}

	private static List<String> lines(CapturedOutput output, String text) {
		return output.getAll().lines().filter((line) -> line.contains(text)).toList();
	}

	@EnableAutoConfiguration(excludeName = { "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration",
			"org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration" })
	static class Application {

	}

	static class SecondCluster {

		@Bean(defaultCandidate = false)
		GossipClusterService audit(GossipClusterBuilder builder) {
			return builder.cluster("audit").port(45893).build();
		}

	}

}
