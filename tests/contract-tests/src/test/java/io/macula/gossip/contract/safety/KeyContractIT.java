package io.macula.gossip.contract.safety;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests that a node does not start with a key that is a mistake, or without one that was
 * meant to be set. The report names the cause, and never shows the key.
 */
@ExtendWith(OutputCaptureExtension.class)
class KeyContractIT {

	private final Cluster cluster = Cluster.onLoopback();

	private final Map<String, Object> variables = new HashMap<>();

	@TempDir
	private Path directory;

	private CapturedOutput output;

	@BeforeEach
	void capture(CapturedOutput output) {
		this.output = output;
	}

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			$HUSH                          | ${NAME}
			$(HUSH)                        | ${NAME}
			%HUSH%                         | ${NAME}
			@hush.key@                     | ${NAME}
			ENC(hush)                      | was not decrypted or resolved
			${sm://hush}                   | was not decrypted or resolved
			${arn:aws:ssm:eu:1:hush}       | was not decrypted or resolved
			sm://hush                      | was not decrypted or resolved
			op://Our keys/hush/password    | was not decrypted or resolved
			ref+vault://keys/hush#/value   | was not decrypted or resolved
			https://keys.example/hush      | was not decrypted or resolved
			arn:aws:ssm:eu:1:hush          | was not decrypted or resolved
			arn:aws-cn:s3:::keys/hush      | was not decrypted or resolved
			file:///hush                   | configtree:
			/run/keys/hush                 | configtree:
			/secrets/env=prod/hush         | configtree:
			file:hush.txt                  | configtree:
			C:\\ProgramData\\Keys\\hush    | configtree:
			""")
	void mistakenKeyShouldBeRefused(String key, String report) {
		for (String setting : List.of("secret", "distribution.cookie")) {
			assertRefused("", List.of(setting, report), "--macula.gossip." + setting + "=" + key);
		}
	}

	@Test
	void existingFileAsAKeyShouldBeRefused() throws IOException {
		Path file = Files.writeString(this.directory.resolve("hush+1"), "text");
		assertRefused("", List.of("path of a file"), "--macula.gossip.secret=" + file);
	}

	@ParameterizedTest
	@CsvSource({ "secret, wrong encoding", "distribution.cookie, ISO 8859-1" })
	void keyThatHasLostCharactersShouldBeRefused(String setting, String report) {
		assertRefused("", List.of(setting, report), "--macula.gossip." + setting + "=hush\uFFFD");
	}

	@Test
	void keyFileInUtf16ShouldBeRefused() throws IOException {
		Path tree = Files.createDirectory(this.directory.resolve("keys"));
		Files.writeString(tree.resolve("macula.gossip.secret"), "\uFEFFhush\r\n", StandardCharsets.UTF_16LE);
		assertRefused("", List.of("UTF-16"), "--spring.config.import=configtree:" + tree + "/");
	}

	@ParameterizedTest
	@ValueSource(strings = { "$ecr3t", "/3q2V7/k9xLm0aZc8TQw1yHbN5uJd4Rs", "my/secret", "50%off%", "@Winter2024@",
			"%Passw0rd%", "base64:3q2V7/k9xLm0aZc8", "arn:old", "7://x", "Z\u00FCrich\u5730\u57DF" })
	void passwordShouldBeAKey(String key) throws IOException {
		assertThat(start("", "--macula.gossip.secret=" + key).isRunning()).isTrue();
	}

	@Test
	void nodeThatDoesNotStartShouldNeedNoRealKey() throws IOException {
		assertThat(start("", "--macula.gossip.secret=ENC(hush)", "--macula.gossip.auto-startup=false").isRunning())
			.isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "$HUSH", "/run/keys/hush", "op://keys/hush", "hush\uFFFD" })
	void mistakenKeyShouldStayAcceptedForARotation(String key) throws IOException {
		assertThat(start("", "--macula.gossip.secret=new", "--macula.gossip.accepted-secrets=" + key).isRunning())
			.isTrue();
	}

	@ParameterizedTest
	@ValueSource(strings = { "SECRET_FILE", "SECRET_PATH", "COOKIE_FILE" })
	void variableForAKeyFileShouldBeRefusedUnlessThereIsAKey(String variable) throws IOException {
		this.variables.put("MACULA_GOSSIP_" + variable, "/run/secrets/gossip");
		assertRefused("", List.of(variable, "configtree:"));
		assertThat(start("macula.gossip.secret: hush").isRunning()).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "gossip-secret, secret", "gossip_secret, secret", "GOSSIP_SECRET, secret", "gossip/secret, secret",
			"orders-gossip-secret.txt, secret", "secret-for-gossip, secret", "macula.gossip.node-secret, secret",
			"gossip-cookie, distribution.cookie" })
	void keyFileWithAnotherNameShouldBeRefusedUnlessThereIsAKey(String name, String setting) throws IOException {
		String tree = keyFile(name);
		assertRefused("", List.of("Did you mean 'macula.gossip." + setting + "'"), tree);
		int before = this.output.length();
		assertThat(start("macula.gossip.secret: hush", tree).isRunning()).isTrue();
		assertThat(Warnings.in(this.output.getAll().substring(before))).hasSize(name.startsWith("macula") ? 1 : 0);
	}

	@Test
	void variableWithoutThePrefixShouldBeRefusedUnlessTheSecretRefersToIt() throws IOException {
		this.variables.put("GOSSIP_SECRET", "hush");
		assertRefused("", List.of("GOSSIP_SECRET", "macula.gossip.secret"));
		assertThat(start("macula.gossip.secret: ${GOSSIP_SECRET}").getStatus().open()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "trust-open-cluster: true", "trust-open-cluster: false", "standalone: true" })
	void anotherProgramsKeyShouldNotBeRefusedIfTheUserHasChosenWhomToTrust(String choice) throws IOException {
		this.variables.put("CONSUL_GOSSIP_SECRET", "hush");
		assertThat(start("macula.gossip." + choice).isRunning()).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "macula.gossip.secret, false", "database-secret, true", "gossip-topic, true" })
	void fileThatIsBoundOrUnrelatedShouldStart(String name, boolean open) throws IOException {
		assertThat(start("", keyFile(name)).getStatus().open()).isEqualTo(open);
	}

	@ParameterizedTest
	@ValueSource(strings = { "macula:\n  gossip:\n    secret:hush\n", "macula.gossip:\r\n  secret:hush\r\n",
			"macula.gossip:\n  distribution:\n    cookie:hush\n" })
	void keyWithoutASpaceAfterItsColonShouldBeRefused(String yaml) {
		assertRefused(yaml, List.of("Add a space after the colon"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "macula:\n__gossip:\n____secret: hush\n", "macula:\n  gossip:\n____secret: hush\n",
			"macula:\n_ gossip:\n_ _ secret: hush\n" })
	void keyThatIsIndentedWithNoBreakSpacesShouldBeRefused(String yaml) {
		assertRefused(yaml.replace('_', '\u00A0'), List.of("no-break spaces"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "shop:\n  secret:hush\n", "shop:\n\u00A0\u00A0secret: hush\n",
			"macula.gossip.metadata.secret-file: none", "macula.gossip.secure: false", "gossip-secret: ''",
			"app.gossip-secret: ${UNSET:}", "gossip.session.cookie-name: sid", "gossip.secret.enabled: false",
			"logging.level.io.macula.gossip.service.config.CookieChoice: debug",
			"spring.security.oauth2.client.registration.gossip.client-secret: hush" })
	void openClusterWithoutSuchEvidenceShouldStart(String yaml) throws IOException {
		assertThat(start(yaml).isRunning()).isTrue();
	}

	/**
	 * Write a file of a config tree, and return the argument that imports the tree.
	 */
	private String keyFile(String name) throws IOException {
		Path tree = this.directory.resolve("keys");
		Files.createDirectories(tree.resolve(name).getParent());
		Files.writeString(tree.resolve(name), "hush");
		return "--spring.config.import=configtree:" + tree + "/";
	}

	private void assertRefused(String yaml, List<String> report, String... arguments) {
		int before = this.output.length();
		assertThatException().isThrownBy(() -> start(yaml, arguments));
		assertThat(this.output.getAll().substring(before)).contains("APPLICATION FAILED TO START")
			.contains(report)
			.doesNotContainIgnoringCase("hush");
	}

	private GossipClusterService start(String yaml, String... arguments) throws IOException {
		Path file = Files.writeString(this.directory.resolve("application.yml"), yaml);
		return Cluster
			.service(
					this.cluster
						.configure(new SpringApplicationBuilder(GossipAutoConfiguration.class),
								(context) -> context.getEnvironment()
									.getPropertySources()
									.addLast(new SystemEnvironmentPropertySource("test-systemEnvironment",
											this.variables)))
						.web(WebApplicationType.NONE)
						.properties("spring.config.location=" + file.toUri())
						.run(arguments));
	}

}
