package io.macula.gossip.autoconfigure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.service.GossipClusterBuilderCustomizer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.support.SpringApplicationJsonEnvironmentPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests the warnings and errors for common configuration mistakes. The tests use the same
 * property sources as Spring Boot does for files and environment variables.
 */
@ExtendWith(OutputCaptureExtension.class)
class ConfigurationMistakesIT {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
		.withPropertyValues("macula.gossip.auto-startup=false");

	private CapturedOutput output;

	@BeforeEach
	void capture(CapturedOutput output) {
		this.output = output;
	}

	@ParameterizedTest
	@ValueSource(strings = { "secret=${UNSET}", "accepted-secrets=hush,${UNSET}", "accepted-secrets[0]=${UNSET}",
			"distribution.cookie=${UNSET}", "node-name=a@${UNSET}", "metadata.zone=${UNSET}", "interfaces=${UNSET}",
			"port=${UNSET}", "interval=${OTHER:${UNSET}}" })
	void startUpShouldFailWhenAPlaceholderRefersToAnUnsetVariable(String line) {
		properties(line).run((context) -> {
			assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(GossipConfigurationException.class)
				.hasMessageContaining("'UNSET'");
			for (Throwable cause = context.getStartupFailure(); cause != null; cause = cause.getCause()) {
				assertThat(cause.toString()).doesNotContain("hush");
			}
		});
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "distribution.accepted-cookies[0]={{hush}}", "distribution.accepted-cookies=old,ENC(hush)" })
	void warningAboutAnUndecryptedAcceptedKeyShouldNotRevealIt(String line) {
		properties(line)
			.run((context) -> assertThat(this.output).contains("was not decrypted or resolved").doesNotContain("hush"));
	}

	@Test
	void startUpErrorAboutAnUnresolvedPlaceholderShouldNotRevealTheSecret() {
		SpringApplication application = new SpringApplication(GossipAutoConfiguration.class);
		application.setWebApplicationType(WebApplicationType.NONE);
		assertThatException().isThrownBy(
				() -> application.run("--macula.gossip.auto-startup=false", "--macula.gossip.secret=ab${hush}cd"));
		assertThat(this.output).contains("APPLICATION FAILED TO START", "'macula.gossip.secret'", "placeholder")
			.doesNotContain("hush");
	}

	@ParameterizedTest
	@ValueSource(strings = { "secret=${KEY}", "accepted-secrets=${KEY}", "distribution.accepted-cookies[0]=${KEY}" })
	void startUpShouldFailWhenTheSecretInAnEnvironmentVariableContainsAPlaceholder(String line) {
		environment(properties(line), Map.of("KEY", "ab${hush}cd")).run((context) -> {
			assertThat(context).getFailure().hasRootCauseInstanceOf(GossipConfigurationException.class);
			for (Throwable cause = context.getStartupFailure(); cause != null; cause = cause.getCause()) {
				assertThat(cause.toString()).doesNotContain("hush");
			}
		});
	}

	@Test
	void whenSecretPlaceholderResolvesToAnotherPropertyShouldNotWarn() {
		assertThat(
				warnings(properties("secret=${MACULA_GOSSIP_SECRET}").withPropertyValues("MACULA_GOSSIP_SECRET=hush")))
			.isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "hush,hush", "hush\n" })
	void startUpShouldWarnWhenOneVariableSeemsToHoldSeveralAcceptedSecrets(String value) {
		assertThat(warnings(environment(this.contextRunner,
				Map.of("MACULA_GOSSIP_SECRET", "new", "MACULA_GOSSIP_ACCEPTEDSECRETS", value))))
			.singleElement()
			.asString()
			.contains("MACULA_GOSSIP_ACCEPTEDSECRETS_0")
			.doesNotContain("hush");
	}

	@Test
	void secretFromANumberedEnvironmentVariableShouldNotBeSplitOrTrimmed() {
		environment(this.contextRunner,
				Map.of("MACULA_GOSSIP_SECRET", "new", "MACULA_GOSSIP_ACCEPTEDSECRETS_0", "a,b\n"))
			.run((context) -> assertThat(context.getBean(GossipProperties.class).getAcceptedSecrets())
				.containsExactly("a,b\n"));
	}

	@Test
	void whenRunningInATestShouldWarnInsteadOfFailingOnAnUnresolvedPlaceholder() {
		assertThat(warnings(properties("secret=${UNSET}").withInitializer(
				(context) -> new QuietTestsContextCustomizerFactory().createContextCustomizer(getClass(), List.of())
					.customizeContext(context, null))))
			.singleElement()
			.asString()
			.contains("'UNSET'");
	}

	@ParameterizedTest
	@ValueSource(strings = { "secret: 01234567012345670", "secret: 1_234_567", "secret: 1234e5",
			"distribution.cookie: 0x1234", "metadata: { version: 1.10 }", "metadata.country: NO",
			"metadata.version: &v 1.10", "secret: s\n  accepted-secrets: [a, 01234567]", "port: 012345" })
	void whenYamlParserAltersAnUnquotedValueShouldSuggestQuotingIt(String line) {
		assertThat(warnings(yaml(line))).singleElement()
			.asString()
			.contains("quotes", "application.yml")
			.doesNotContain("1234", "45954944846776");
	}

	@Test
	void whenJsonParserAltersAnUnquotedValueShouldSuggestQuotingIt() {
		assertThat(warnings(json("{\"macula\":{\"gossip\":{\"metadata\":{\"a\":1.10,\"b\":1.5}}}}"))).singleElement()
			.asString()
			.contains("metadata.a", "quotes");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			'secret=hush '                | ends with a space
			secret=hush\\t                | ends with a tab
			distribution.cookie=hush\\n   | ends with a line break
			secret=\\u00a0hush            | starts with a non-breaking space
			secret="hush"                 | quotes
			""")
	void whenSecretOrCookieHasSurroundingWhitespaceOrQuotesShouldWarn(String line, String problem) {
		assertThat(warnings(properties(line))).singleElement().asString().contains(problem).doesNotContain("hush");
	}

	@Test
	void trailingWhitespaceInASecretShouldBeKept() {
		properties("secret=hush ", "accepted-secrets[0]=old ").run((context) -> {
			assertThat(context.getBean(GossipProperties.class).getSecret()).isEqualTo("hush ");
			assertThat(context.getBean(GossipProperties.class).getAcceptedSecrets()).containsExactly("old ");
		});
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			macula.gossip.peer,                macula.gossip.peers
			macula.gossip.address,             macula.gossip.addr
			macula.gossip.cookie,              macula.gossip.distribution.cookie
			macula.gossip.max.nodes,           macula.gossip.max-nodes
			macula.gossip.interface[0],        macula.gossip.interfaces
			macula.gossip.meta-dta.zone,       macula.gossip.metadata
			macula.gossip.distribution.bundle, macula.gossip.distribution.ssl.bundle
			macula.gosip.secret,               macula.gossip.secret
			macula.secret,                     macula.gossip.secret
			spring.macula.gossip.secret,       macula.gossip.secret
			""")
	void whenPropertyIsUnknownShouldSuggestClosestName(String name, String nearest) {
		assertThat(warnings(this.contextRunner.withPropertyValues(name + "=hush"))).singleElement()
			.asString()
			.contains("'" + nearest + "'?")
			.doesNotContain("hush");
	}

	@Test
	void whenTheOnlyGossipSettingIsAMisspeltEnvironmentVariableShouldWarn() {
		ApplicationContextRunner runner = new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
			.withBean(GossipClusterBuilderCustomizer.class, () -> (builder) -> builder.autoStartup(false));
		assertThat(warnings(environment(runner, Map.of("MACULA_GOSIP_PEERS", "10.0.0.7")))).singleElement()
			.asString()
			.contains("MACULA_GOSIP_PEERS", "'macula.gossip.peers'");
	}

	@Test
	void whenArgumentLacksEqualsSignShouldWarnWithoutRevealingSecret() {
		assertThat(warnings(load(new SimpleCommandLinePropertySource("--macula.gossip.secret:hush")))).singleElement()
			.asString()
			.contains("macula.gossip.secret")
			.doesNotContain("hush");
	}

	@ParameterizedTest
	@ValueSource(strings = { "interval: 15", "distribution.connect-timeout: 5", "distribution.tick-time: '120'",
			"failure-detection.probe-timeout: ${TIMEOUT:2}" })
	void whenUnitlessDurationLooksLikeSecondsShouldWarnThatItMeansMilliseconds(String line) {
		assertThat(warnings(yaml(line))).singleElement().asString().contains("milliseconds");
	}

	@Test
	void whitespaceAroundValuesShouldBeIgnored() {
		ApplicationContextRunner runner = properties("enabled=true ", "addr=230.1.1.252 ", "port=45893 ",
				"interval=2s ", "node-name=a@127.0.0.1 ", "interfaces[0]=lo ", "peers[0]=127.0.0.1 ",
				"protocol=libcluster ", "distribution.hidden=false ", "distribution.max-message-size=1MB ",
				"failure-detection.probe-timeout=3s\\t");
		runner.run((context) -> {
			assertThat(context).hasSingleBean(GossipClusterService.class);
			GossipProperties bound = context.getBean(GossipProperties.class);
			assertThat(bound.getAddr()).isEqualTo("230.1.1.252");
			assertThat(bound.getInterval()).hasSeconds(2);
			assertThat(bound.getInterfaces()).containsExactly("lo");
			assertThat(bound.getFailureDetection().getProbeTimeout()).hasSeconds(3);
		});
	}

	@Test
	void whenValuesOrListEntriesAreEmptyShouldIgnoreThem() {
		environment(this.contextRunner,
				Map.of("MACULA_GOSSIP_PEERS", "10.0.0.7,", "MACULA_GOSSIP_INTERFACES", ",lo", "MACULA_GOSSIP_SECRET",
						"new", "MACULA_GOSSIP_ACCEPTEDSECRETS", "old,", "MACULA_GOSSIP_ADDR", "",
						"MACULA_GOSSIP_NODENAME", " ", "MACULA_GOSSIP_PORT", ""))
			.run((context) -> {
				GossipProperties bound = context.getBean(GossipProperties.class);
				assertThat(bound.getPeers()).containsExactly("10.0.0.7");
				assertThat(bound.getInterfaces()).containsExactly("lo");
				assertThat(bound.getAcceptedSecrets()).containsExactly("old");
				assertThat(bound.getAddr()).isNull();
				assertThat(bound.getNodeName()).isNull();
				assertThat(bound.getPort()).isEqualTo(45892);
			});
	}

	@ParameterizedTest
	@ValueSource(strings = { "secret=", "distribution.cookie=", "distribution.ssl.bundle=" })
	void emptySecuritySettingShouldFailAtStartUp(String line) {
		properties(line).run((context) -> assertThat(context).hasFailed());
	}

	@ParameterizedTest
	@CsvSource({ "yes, true", "on, true", "'false ', false", "off, false" })
	void enabledPropertyShouldAcceptSpringBootBooleanSpellings(String value, boolean enabled) {
		properties("enabled=" + value)
			.run((context) -> assertThat(context.containsBean("gossipClusterService")).isEqualTo(enabled));
	}

	@Test
	void whenConfigurationIsCorrectShouldNotWarn() {
		ApplicationContextRunner runner = yaml("""
				secret: 123456789
				  accepted-secrets: ["01234567", "${MACULA_GOSSIP_OLD_SECRET}", 'a${#!}b', '\\${escaped}']
				  interval: 500
				  nodeName: ${NAME:a@127.0.0.1}
				  metadata: { version: 1.5, build: 42, canary: true, quoted: "1.10", some.secret: x }
				  distribution: { connect_timeout: 5s, tick-time: 60000 }
				  health.minimum-nodes: 1""");
		assertThat(warnings(environment(runner,
				Map.of("MACULA_GOSSIP_OLD_SECRET", "old", "MACULA_GOSSIP_MAX_NODES", "9",
						"MACULA_GOSSIP_FAILUREDETECTION_PROBETIMEOUT", "2s", "MACULA_GOSSIP_PEERS_0", "127.0.0.1",
						"MACULA_GOSSIP_METADATA_ZONE", "north", "MACULA_COOKIE", "x", "MACULA_PORT", "4433",
						"MY_MACULA_GOSSIP_SECRET", "x"))))
			.isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "ttl=0,45892", "port=45000,45000" })
	void kubernetesServiceVariablesWithTheGossipPrefixShouldBeIgnored(String line, int port) {
		ApplicationContextRunner pod = environment(properties(line),
				Map.of("MACULA_GOSSIP_PORT", "udp://10.96.74.138:45892", "MACULA_GOSSIP_PORT_45892_UDP",
						"udp://10.96.74.138:45892", "MACULA_GOSSIP_PORT_45892_UDP_ADDR", "10.96.74.138",
						"MACULA_GOSSIP_PORT_45892_UDP_PORT", "45892", "MACULA_GOSSIP_PORT_45892_UDP_PROTO", "udp",
						"MACULA_GOSSIP_SERVICE_HOST", "10.96.74.138", "MACULA_GOSSIP_SERVICE_PORT", "45892",
						"MACULA_GOSSIP_SERVICE_PORT_GOSSIP", "45892", "MACULA_GOSSIP_DISTRIBUTION_PORT",
						"tcp://[fd00::1]:9100", "MACULA_GOSSIP_PEERS_PORT", "tcp://10.96.0.7:80"));
		assertThat(warnings(pod)).isEmpty();
		pod.run((context) -> assertThat(context.getBean(GossipProperties.class).getPort()).isEqualTo(port));
	}

	@Test
	void startUpShouldFailWhenAPropertiesFileSetsThePortToAUrl() {
		properties("port=udp://10.96.74.138:45892").run((context) -> assertThat(context).hasFailed());
	}

	private List<String> warnings(ApplicationContextRunner runner) {
		runner.run((context) -> assertThat(context).hasNotFailed());
		return this.output.getAll()
			.lines()
			.filter((line) -> line.contains("WARN"))
			.map((line) -> line.substring(line.indexOf("PropertyChecks")))
			.toList();
	}

	private ApplicationContextRunner properties(String... lines) {
		return load(new PropertiesPropertySourceLoader(), "application.properties",
				"macula.gossip." + String.join("\r\nmacula.gossip.", lines));
	}

	private ApplicationContextRunner yaml(String line) {
		return load(new YamlPropertySourceLoader(), "application.yml",
				"\uFEFF# Cluster\r\nmacula.gossip:\r\n  " + line);
	}

	private ApplicationContextRunner json(String json) {
		return this.contextRunner.withPropertyValues("spring.application.json=" + json)
			.withInitializer((context) -> new SpringApplicationJsonEnvironmentPostProcessor()
				.postProcessEnvironment(context.getEnvironment(), null));
	}

	private ApplicationContextRunner load(PropertySourceLoader loader, String name, String text) {
		try {
			return load(loader.load(name, new ByteArrayResource(text.getBytes(StandardCharsets.UTF_8), name)).get(0));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private ApplicationContextRunner load(PropertySource<?> source) {
		return this.contextRunner
			.withInitializer((context) -> context.getEnvironment().getPropertySources().addLast(source));
	}

	private static ApplicationContextRunner environment(ApplicationContextRunner runner,
			Map<String, Object> variables) {
		String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
		return runner.withInitializer((context) -> context.getEnvironment()
			.getPropertySources()
			.replace(name, new SystemEnvironmentPropertySource(name, variables)));
	}

}
