package io.macula.gossip.compatibility;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.jayway.jsonpath.JsonPath;
import io.macula.gossip.Internal;
import io.macula.gossip.testing.Requires;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiSemanticVersionLevel;
import japicmp.output.stdout.StdoutOutputGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the public API and the properties stay compatible with earlier releases.
 */
@Requires(Build.Baseline.class)
class BaselineApiIntegrationTests {

	private static final String LIBRARY = "macula-gossip-autoconfigure";

	private static final String TEST_STARTER = "macula-gossip-spring-boot-starter-test";

	private static final Pattern API = Pattern
		.compile("io\\.macula\\.gossip\\.((beam|cache|etf|event|leader|service|test)\\.)?[A-Z].*");

	static List<Build> releases() {
		return Build.RELEASES;
	}

	@ParameterizedTest
	@MethodSource("releases")
	void apiShouldBeSourceAndBinaryCompatibleWithEarlierReleases(Build release) {
		List<JApiClass> types = compare(release, Build.CURRENT);
		assertThat(types).hasSizeGreaterThan(60);
		assertThat(incompatible(types)).as(() -> report(incompatible(types))).isEmpty();
	}

	@Test
	void apiComparisonShouldReportARemovedClassMember() {
		assertThat(report(incompatible(compare(Build.CURRENT, Build.OLDER)))).contains("DEFAULT_PORT");
	}

	@ParameterizedTest
	@MethodSource("releases")
	void propertiesOfEarlierReleasesShouldKeepTheirTypesAndDefaults(Build release) throws IOException {
		assertThat(properties(release)).hasSizeGreaterThan(30).isSubsetOf(properties(Build.CURRENT));
	}

	private static List<JApiClass> compare(Build older, Build newer) {
		JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
		options.getClassPathEntries().addAll(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
		// Ignore missing classes, because internal classes extend Spring Boot 4 types
		// that are not on this class path
		options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
		// Turning an abstract method into a default method is compatible, because
		// existing implementations already have the method
		options.addOverrideCompatibilityChange(new JarArchiveComparatorOptions.OverrideCompatibilityChange(
				JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT, true, true, JApiSemanticVersionLevel.MINOR));
		return new JarArchiveComparator(options).compare(archives(older), archives(newer))
			.stream()
			.filter((type) -> API.matcher(type.getFullyQualifiedName()).matches())
			.filter((type) -> !isInternal(type))
			.toList();
	}

	/**
	 * Return whether the older release marked a type as internal.
	 */
	private static boolean isInternal(JApiClass type) {
		return type.getOldClass().filter((old) -> old.hasAnnotation(Internal.class.getName())).isPresent();
	}

	private static List<JApiCmpArchive> archives(Build build) {
		return Stream.of("macula-gossip-core", LIBRARY, TEST_STARTER)
			.filter((module) -> Files.isDirectory(build.directory().resolve(module)))
			.map((module) -> new JApiCmpArchive(build.jar(module).toFile(), "1"))
			.toList();
	}

	private static List<JApiClass> incompatible(List<JApiClass> types) {
		return types.stream().filter((type) -> !type.isBinaryCompatible() || !type.isSourceCompatible()).toList();
	}

	private static String report(List<JApiClass> types) {
		Options options = Options.newDefault();
		options.setOutputOnlyModifications(true);
		return new StdoutOutputGenerator(options, new ArrayList<>(types)).generate();
	}

	private static List<String> properties(Build build) throws IOException {
		try (JarFile jar = new JarFile(build.jar(LIBRARY).toFile())) {
			List<Map<String, Object>> properties = JsonPath
				.read(jar.getInputStream(jar.getEntry("META-INF/spring-configuration-metadata.json")), "$.properties");
			return properties.stream()
				.map((property) -> "%s: %s = %s".formatted(property.get("name"), property.get("type"),
						property.get("defaultValue")))
				.toList();
		}
	}

}
