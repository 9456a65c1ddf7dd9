package io.macula.gossip.contract.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.contract.Warnings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the advice for a mistaken key or property name. The application starts, one
 * warning names a fix that works, and no warning shows a key.
 */
@ExtendWith(OutputCaptureExtension.class)
class SettingAdviceContractIT {

	private static final String RECIPE = "spring.config.import=configtree:";

	private static final List<String> KEYS = List.of("secret", "accepted-secrets", "accepted-secrets[0]",
			"distribution.cookie", "distribution.accepted-cookies");

	private final Map<String, Object> variables = new HashMap<>(
			Map.of("SPRING_CLOUD_INETUTILS_IGNOREDINTERFACES", ".*"));

	private CapturedOutput output;

	private String secret;

	@BeforeEach
	void capture(CapturedOutput output) {
		this.output = output;
	}

	@ParameterizedTest
	@CsvSource({ "SECRET_FILE, secret", "SECRET_PATH, secret", "COOKIE_FILE, distribution.cookie",
			"DISTRIBUTION_COOKIE_FILE, distribution.cookie" })
	void variableForAKeyFileShouldGetTheRecipe(String variable, String key) {
		this.variables.put("MACULA_GOSSIP_" + variable, "/run/secrets/gossip");
		assertThat(warnings()).singleElement()
			.asString()
			.contains(variable, RECIPE, "'macula.gossip." + key + "'")
			.doesNotContain("Did you mean");
	}

	@ParameterizedTest
	@ValueSource(strings = { "/run/secrets/hush", "file:hush.txt" })
	void pathAsAnAcceptedKeyShouldGetAWarning(String path) {
		KEYS.stream()
			.filter((key) -> key.contains("accepted"))
			.forEach((key) -> assertThat(warning(key, path)).contains("path of a file"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "\n", "\r\n" })
	void recipeShouldReadTheKeyFromItsFile(String lineEnd, @TempDir Path directory) throws IOException {
		Files.writeString(directory.resolve("macula.gossip.secret"), "hush" + lineEnd);
		assertThat(warnings("--" + RECIPE + directory + "/")).isEmpty();
		assertThat(this.secret).isEqualTo("hush");
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "/3q2V7/k9xLm0aZc8TQw1yHbN5uJd4Rs", "/SecretV7k9xLm0aZc8TQw==", "my/secret", "profile:secret" })
	void keyThatIsNoPathShouldGetNoWarning(String key) {
		assertThat(warnings("--macula.gossip.secret=" + key)).isEmpty();
	}

	@Test
	void keyThatIsNotAsciiShouldGetAWarningAboutEncodings() {
		KEYS.forEach(
				(key) -> assertThat(warning(key, "hush\u00FC")).contains("encoding", "ASCII").doesNotContain("lost"));
		assertThat(warnings("--macula.gossip.metadata.folder=/secrets/Z\u00FCrich")).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			multicast_addr,     addr
			multicastAddress,   addr
			broadcast_interval, interval
			multicast_ttl,      ttl
			multicast_if,       interfaces
			adress,             addr
			prot,               port
			tll,                ttl
			secert,             secret
			secret-key,         secret
			caches,             cache.names
			cache.enabled,      cache.names
			meta.zone,          metadata
			node-id,            node-name
			disabled,           enabled
			seeds,              peers
			leader.min-nodes,   leader.minimum-nodes
			distrbution.port,   distribution.port
			distribution.cokie, distribution.cookie
			""")
	void originalOrMistypedNameShouldGetOurs(String name, String ours) {
		assertThat(warning(name, "hush")).endsWith("Did you mean 'macula.gossip." + ours + "'?");
	}

	@ParameterizedTest
	@ValueSource(strings = { "password", "token", "debug", "tls", "drain.enabled", "distribution.password" })
	void unrelatedNameShouldGetNoSuggestion(String name) {
		assertThat(warning(name, "hush")).endsWith("is ignored.");
	}

	@Test
	void groupWithASetterShouldStayAGroup() {
		assertThat(warnings("--macula.gossip.failure-detection.probe-timeout=17s")).isEmpty();
		assertThat(warning("failure-detection.probe-timout", "17s"))
			.endsWith("Did you mean 'macula.gossip.failure-detection.probe-timeout'?");
	}

	@Test
	void originalCallbackOptionShouldPointToListeners() {
		assertThat(warning("callback", "hush")).contains("@EventListener");
	}

	private String warning(String name, String value) {
		List<String> warnings = warnings("--macula.gossip." + name + "=" + value);
		assertThat(warnings).as("warnings about %s", name).singleElement().asString().doesNotContain("hush");
		return warnings.get(0);
	}

	private List<String> warnings(String... arguments) {
		StandardEnvironment environment = new StandardEnvironment();
		String source = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
		environment.getPropertySources().replace(source, new SystemEnvironmentPropertySource(source, this.variables));
		int before = this.output.length();
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(GossipAutoConfiguration.class)
			.environment(environment)
			.properties("macula.gossip.auto-startup=false")
			.run(arguments)) {
			this.secret = context.getBean(GossipProperties.class).getSecret();
		}
		return Warnings.in(this.output.getAll().substring(before));
	}

}
