package io.macula.gossip.contract.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.contract.Warnings;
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
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests how a YAML file is bound. An empty heading has no effect, and a metadata key
 * arrives as it is written, or a warning shows the form in which it does.
 */
@ExtendWith(OutputCaptureExtension.class)
class YamlContractIT {

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(strings = { "", ".failure-detection", ".failureDetection", ".leader", ".distribution",
			".distribution.ssl", ".cache", ".phoenix", ".hazelcast", ".health", ".discovery", ".drain", ".metadata" })
	void emptyHeadingShouldHaveNoEffect(String group, CapturedOutput output) throws IOException {
		String yaml = "macula.gossip" + group + ":\n  # port: 1\n";
		assertThat(bind(yaml).getFailureDetection().getProbeTimeout()).isNull();
		GossipProperties properties = bind(yaml, "--macula.gossip.failure-detection.probe-timeout=17s",
				"--macula.gossip.leader.minimum-nodes=3", "--macula.gossip.distribution.ssl.verify-host=false",
				"--macula.gossip.metadata.zone=north");
		assertThat(properties.getFailureDetection().getProbeTimeout()).isEqualTo(Duration.ofSeconds(17));
		assertThat(properties.getLeader().getMinimumNodes()).isEqualTo(3);
		assertThat(properties.getDistribution().getSsl().isVerifyHost()).isFalse();
		assertThat(properties.getMetadata()).isEqualTo(Map.of("zone", "north"));
		assertThat(Warnings.in(output)).isEmpty();
	}

	@Test
	void headingWithAValueShouldStillFail() {
		assertThatException().isThrownBy(() -> bind("macula.gossip.leader: true"));
	}

	@Test
	void emptyHeadingWithAMistakeShouldStillGetAWarning(CapturedOutput output) throws IOException {
		bind("macula.gossip.leadr:");
		assertThat(Warnings.in(output)).singleElement().asString().contains("leadr");
	}

	@ParameterizedTest
	@CsvSource({ "app.kubernetes.io/version, app.kubernetes.ioversion", "regi\u00E3o, regio", "\u5730\u57DF,",
			"team name, teamname", "-team, team" })
	void keyThatLosesCharactersShouldGetAFormThatKeepsThem(String key, String bound, CapturedOutput output)
			throws IOException {
		assertThat(bind(metadata(key)).getMetadata())
			.isEqualTo((bound != null) ? Map.of(bound, "x", "zone", "north") : Map.of("zone", "north"));
		assertThat(bind(metadata("\"[" + key + "]\"")).getMetadata()).containsEntry(key, "x");
		assertThat(bind("", "--macula.gossip.metadata[" + key + "]=x").getMetadata()).containsEntry(key, "x");
		// The console's encoding may lack the key's characters
		assertThat(Warnings.in(output)).singleElement()
			.asString()
			.containsPattern("\"\\[" + key.replaceAll("[^ -~]+", ".+") + "]\"");
	}

	@Test
	void severalChangedKeysShouldShareOneWarning(CapturedOutput output) throws IOException {
		bind(metadata("a/b") + "  c/d: x\n");
		assertThat(Warnings.in(output)).singleElement().asString().contains("'a/b'", "'c/d'");
	}

	@ParameterizedTest
	@ValueSource(strings = { "gRPC_port", "http.context-path", "buildNumber", "1st", "_private" })
	void ordinaryKeysAndVariablesShouldGetNoWarning(String key, CapturedOutput output) throws IOException {
		assertThat(bind(metadata(key)).getMetadata()).containsEntry(key, "x");
		assertThat(bind("", Map.of("MACULA_GOSSIP_METADATA_BUILD_NUMBER", "7")).getMetadata())
			.containsEntry("build.number", "7");
		assertThat(Warnings.in(output)).isEmpty();
	}

	private static String metadata(String key) {
		return "macula.gossip.metadata:\n  zone: north\n  " + key + ": x\n";
	}

	private GossipProperties bind(String yaml, String... arguments) throws IOException {
		return bind(yaml, Map.of(), arguments);
	}

	private GossipProperties bind(String yaml, Map<String, Object> variables, String... arguments) throws IOException {
		Path file = Files.writeString(Files.createTempFile(this.directory, "application", ".yml"), yaml);
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(GossipAutoConfiguration.class)
			.initializers((starting) -> starting.getEnvironment()
				.getPropertySources()
				.addLast(new SystemEnvironmentPropertySource("test-systemEnvironment", variables)))
			.properties("macula.gossip.auto-startup=false", "spring.config.additional-location=" + file.toUri())
			.run(arguments)) {
			return context.getBean(GossipProperties.class);
		}
	}

}
