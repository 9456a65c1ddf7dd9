package io.macula.gossip.autoconfigure;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.jayway.jsonpath.DocumentContext;
import com.jayway.jsonpath.JsonPath;
import io.macula.gossip.Protocol;
import io.macula.gossip.testing.Project;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the configuration metadata that an IDE shows: descriptions, defaults and value
 * hints.
 */
class ConfigurationMetadataTests {

	private final DocumentContext metadata = read("META-INF/spring-configuration-metadata.json");

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
		.withPropertyValues("macula.gossip.auto-startup=false");

	@Test
	void everyPropertyDescriptionShouldBeASentence() {
		assertThat(list("properties")).hasSizeGreaterThan(13)
			.allSatisfy((property) -> assertThat((String) property.get("description"))
				.as("description of property %s", property.get("name"))
				.isNotBlank()
				.endsWith(".")
				.doesNotStartWith("The ")
				.doesNotStartWith("A "));
	}

	/**
	 * Spring Boot's configuration processor cannot read the Javadoc of the settings
	 * classes, because they are in another jar. The additional metadata file therefore
	 * repeats that Javadoc. This test checks that the two texts match.
	 */
	@ParameterizedTest
	@CsvSource({ "LinkSettings,distribution", "FailureDetectionSettings,failure-detection" })
	void propertyDescriptionsShouldMatchTheJavadocOfTheSettingsClasses(String type, String group) throws IOException {
		String source = Files.readString(Project.SOURCES.get(0).resolve("io/macula/gossip/" + type + ".java"))
			.replaceAll("\\s+\\* ", " ");
		List<String> descriptions = this.metadata
			.read("$.properties[?(@.name =~ /macula.gossip." + group + ".[a-z-]+/)].description");
		assertThat(descriptions).isNotEmpty()
			.allSatisfy((description) -> assertThat(source)
				.containsPattern(Pattern.quote("/** " + description) + "\\s+\\*/"));
	}

	@Test
	void metadataShouldContainDefaultValues() {
		assertThat(defaultOf("macula.gossip.enabled")).isEqualTo(true);
		assertThat(defaultOf("macula.gossip.auto-startup")).isEqualTo(true);
		assertThat(defaultOf("macula.gossip.addr")).isEqualTo(Protocol.MACULA.defaultAddr());
		assertThat(defaultOf("macula.gossip.connection-mode")).isEqualTo("distribution");
		assertThat(defaultOf("macula.gossip.distribution.epmd-port")).isEqualTo(4369);
		assertThat(defaultOf("macula.gossip.port")).isEqualTo(45892);
		assertThat(defaultOf("macula.gossip.interval")).isEqualTo("1500ms");
		assertThat(defaultOf("macula.gossip.ttl")).isEqualTo(1);
		assertThat(defaultOf("macula.gossip.max-nodes")).isEqualTo(4096);
		assertThat(defaultOf("macula.gossip.health.minimum-nodes")).isEqualTo(0);
	}

	/**
	 * The comparison omits the {@code addr} property, because its default depends on the
	 * protocol.
	 */
	@Test
	void documentedDefaultsShouldEqualActualDefaults() {
		Map<String, Object> defaults = gossipProperties().stream()
			.filter((property) -> property.get("defaultValue") != null)
			.collect(Collectors.toMap((property) -> (String) property.get("name"),
					(property) -> property.get("defaultValue")));
		assertThat(defaults.remove("macula.gossip.addr")).isNotNull();
		assertThat(defaults).hasSizeGreaterThan(15);
		assertThat(
				new Binder(new MapConfigurationPropertySource(defaults)).bind("macula.gossip", GossipProperties.class)
					.get())
			.usingRecursiveComparison()
			.isEqualTo(new GossipProperties());
	}

	@Test
	void propertyWithoutADefaultShouldDocumentWhatHappensWhenItIsUnset() {
		assertThat(gossipProperties()).filteredOn((property) -> property.get("defaultValue") == null)
			.filteredOn((property) -> !isCollection(property))
			.isNotEmpty()
			.allSatisfy((property) -> assertThat((String) property.get("description"))
				.as("description of property %s", property.get("name"))
				.containsIgnoringCase("if not set")
				.doesNotContain("By default"));
	}

	@Test
	void everyGroupDescriptionShouldBeASentence() {
		assertThat(list("groups")).hasSizeGreaterThan(4)
			.allSatisfy((group) -> assertThat((String) group.get("description"))
				.as("description of property group %s", group.get("name"))
				.isNotBlank()
				.endsWith("."));
	}

	@Test
	void everyEnumPropertyShouldOfferItsConstantsAsHints() throws ClassNotFoundException {
		int enums = 0;
		for (Map<String, Object> property : gossipProperties()) {
			if (((String) property.get("type")).startsWith("io.macula.gossip.")) {
				enums++;
				Object[] constants = Class.forName((String) property.get("type")).getEnumConstants();
				assertThat(valuesFor(property.get("name"))).as("value hints of property %s", property.get("name"))
					.containsExactlyElementsOf(
							Stream.of(constants).map(ConfigurationMetadataTests::kebabCase).toList());
			}
		}
		assertThat(enums).isEqualTo(5);
	}

	@TestFactory
	Stream<DynamicTest> everyHintedValueShouldBeValid() {
		return list("hints").stream()
			.flatMap((hint) -> valuesFor(hint.get("name")).stream().map((value) -> hint.get("name") + "=" + value))
			.map((pair) -> DynamicTest.dynamicTest(pair,
					() -> this.contextRunner.withPropertyValues("macula.gossip.secret=for-encryption", pair)
						.run((context) -> assertThat(context).hasNotFailed())));
	}

	@ParameterizedTest
	@ValueSource(strings = { "addr", "peers" })
	void addressesSuggestedByTheIdeShouldAppearInTheDocumentation(String property) throws IOException {
		String documentation = Files.readString(Path.of("..", "docs", "properties.md"))
				+ Files.readString(Path.of("..", "docs", "networks.md"));
		assertThat(valuesFor("macula.gossip." + property)).isNotEmpty()
			.allSatisfy((value) -> assertThat(documentation).contains((String) value));
	}

	@Test
	void hintsShouldReferToExistingProperties() {
		List<Object> names = list("properties").stream().map((property) -> property.get("name")).toList();
		assertThat(list("hints")).hasSizeGreaterThan(2)
			.allSatisfy((hint) -> assertThat(names).contains(hint.get("name")));
	}

	private List<Map<String, Object>> gossipProperties() {
		return list("properties").stream()
			.filter((property) -> ((String) property.get("name")).startsWith("macula.gossip."))
			.toList();
	}

	private static boolean isCollection(Map<String, Object> property) {
		return ((String) property.get("type")).startsWith("java.util.");
	}

	private static String kebabCase(Object constant) {
		return constant.toString().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	private List<Object> valuesFor(Object name) {
		return this.metadata.read("$.hints[?(@.name == '" + name + "')].values[*].value");
	}

	private Object defaultOf(String name) {
		return list("properties").stream()
			.filter((property) -> name.equals(property.get("name")))
			.findFirst()
			.orElseThrow()
			.get("defaultValue");
	}

	private List<Map<String, Object>> list(String key) {
		return this.metadata.read("$." + key);
	}

	private static DocumentContext read(String resource) {
		try (InputStream stream = ConfigurationMetadataTests.class.getClassLoader().getResourceAsStream(resource)) {
			return JsonPath.parse(stream);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
