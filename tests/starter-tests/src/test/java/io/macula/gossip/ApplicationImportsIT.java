package io.macula.gossip;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.macula.gossip.testing.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the public API is limited to a few packages. The sample application and the
 * documented snippets must import only those packages.
 */
class ApplicationImportsIT {

	private static final Set<String> PACKAGES = Set.of("io.macula.gossip", "io.macula.gossip.etf",
			"io.macula.gossip.service", "io.macula.gossip.event", "io.macula.gossip.cache", "io.macula.gossip.leader",
			"io.macula.gossip.beam");

	private static final Path PROJECT = Project.ROOT;

	private static final Pattern IMPORT = Pattern
		.compile("^import (?:static )?(io\\.macula\\.gossip[\\w.]*)\\.[A-Z]\\w*", Pattern.MULTILINE);

	private static final Pattern SNIPPET = Pattern.compile("```java\\n(.*?)```", Pattern.DOTALL);

	private static final Pattern TYPE = Pattern.compile("\\b[A-Z]\\w+");

	private static final List<JavaClass> PUBLIC_TYPES = new ClassFileImporter()
		.withImportOption(new ImportOption.DoNotIncludeTests())
		.withImportOption((location) -> !location.contains("/gossip/testing/"))
		.importPackages("io.macula.gossip")
		.stream()
		.filter((type) -> type.isTopLevelClass() && type.getModifiers().contains(JavaModifier.PUBLIC))
		.toList();

	@Test
	void sampleShouldImportOnlyPublicApi() throws IOException {
		List<String> imported = new ArrayList<>();
		for (Path source : find(PROJECT.resolve("sample-app/src/main/java"), ".java")) {
			imported.addAll(matches(IMPORT, Files.readString(source), 1));
		}
		assertThat(imported).isNotEmpty().allMatch(PACKAGES::contains);
	}

	@Test
	void documentedSnippetsShouldUseOnlyPublicApi() throws IOException {
		List<Path> documents = new ArrayList<>(find(PROJECT.resolve("docs"), ".md"));
		documents.add(PROJECT.resolve("README.md"));
		Set<String> used = new TreeSet<>();
		for (Path document : documents) {
			for (String snippet : matches(SNIPPET, Files.readString(document), 1)) {
				used.addAll(matches(TYPE, snippet, 0));
			}
		}
		assertThat(used).contains("GossipClusterBuilder", "GossipMessenger", "NodeUpEvent", "AtomTerm");
		assertThat(PUBLIC_TYPES).filteredOn((type) -> used.contains(type.getSimpleName()))
			.isNotEmpty()
			.allSatisfy((type) -> assertThat(type.getPackageName())
				.as("%s is used in the docs, so it must be public API", type.getName())
				.isIn(PACKAGES));
	}

	@Test
	void packagesOutsideThePublicApiShouldBeMarkedInternal() {
		assertThat(PUBLIC_TYPES).hasSizeGreaterThan(50);
		PUBLIC_TYPES.forEach((type) -> assertThat(isInternal(type.getPackageName()))
			.as("%s is either public API or in an @Internal package, but not both", type.getName())
			.isEqualTo(!PACKAGES.contains(type.getPackageName())));
	}

	private static boolean isInternal(String packageName) {
		try {
			return Class.forName(packageName + ".package-info").isAnnotationPresent(Internal.class);
		}
		catch (ClassNotFoundException ex) {
			return false;
		}
	}

	private static List<String> matches(Pattern pattern, String text, int group) {
		return pattern.matcher(text).results().map((MatchResult result) -> result.group(group)).toList();
	}

	private static List<Path> find(Path directory, String suffix) throws IOException {
		try (Stream<Path> files = Files.walk(directory)) {
			return files.filter((file) -> file.toString().endsWith(suffix)).toList();
		}
	}

}
