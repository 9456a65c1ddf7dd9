package io.macula.gossip;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.macula.gossip.testing.Project;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.AntPathMatcher;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the published Javadoc omits exactly the {@code @Internal} types. The POMs
 * exclude them by file name, because Javadoc cannot filter by annotation.
 */
class PublishedJavadocTests {

	@ParameterizedTest
	@ValueSource(strings = { "macula-gossip-core", "macula-gossip-features/macula-gossip-events",
			"macula-gossip-features/macula-gossip-cache", "macula-gossip-features/macula-gossip-leader",
			"macula-gossip-features/macula-gossip-beam", "macula-gossip-test" })
	void javadocShouldLeaveOutExactlyTheInternalTypes(String module) throws IOException {
		String pom = Files.readString(Project.ROOT.resolve(module).resolve("pom.xml"));
		List<String> includes = patterns(pom, "sourceFileIncludes");
		List<String> excludes = patterns(pom, "sourceFileExcludes");
		Path sources = Project.ROOT.resolve(module).resolve("src/main/java");
		List<String> internal = new ArrayList<>();
		List<String> excluded = new ArrayList<>();
		try (Stream<Path> files = Files.walk(sources)) {
			for (Path file : files.filter((each) -> each.toString().endsWith(".java")).toList()) {
				String name = sources.relativize(file).toString().replace('\\', '/');
				if (includes.isEmpty() || matches(includes, name)) {
					if (Files.readAllLines(file).contains("@Internal")) {
						internal.add(name);
					}
					if (matches(excludes, name)) {
						excluded.add(name);
					}
				}
			}
		}
		assertThat(excluded).as("sourceFileExcludes in %s/pom.xml matches exactly the @Internal types", module)
			.containsExactlyInAnyOrderElementsOf(internal);
	}

	private static List<String> patterns(String pom, String element) {
		Matcher list = Pattern.compile("(?s)<%1$s>(.*?)</%1$s>".formatted(element)).matcher(pom);
		return Pattern.compile("clude>([^<]+\\.java)<")
			.matcher(list.find() ? list.group(1) : "")
			.results()
			.map((pattern) -> pattern.group(1))
			.toList();
	}

	private static boolean matches(List<String> patterns, String file) {
		return patterns.stream().anyMatch((pattern) -> new AntPathMatcher().match(pattern, file));
	}

}
