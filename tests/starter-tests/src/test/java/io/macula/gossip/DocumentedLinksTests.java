package io.macula.gossip;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.macula.gossip.testing.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that every link between the Markdown documents points to an existing file and
 * heading.
 */
class DocumentedLinksTests {

	private static final Path PROJECT = Project.ROOT;

	private static final Pattern LINK = Pattern.compile("\\]\\(([^)#:]*)(?:#([^)]*))?\\)");

	private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

	@Test
	void everyLinkShouldResolve() throws IOException {
		List<String> broken = new ArrayList<>();
		int links = 0;
		for (Path document : documents()) {
			for (MatchResult link : LINK.matcher(Files.readString(document)).results().toList()) {
				links++;
				if (!resolves(document, link.group(1), link.group(2))) {
					broken.add(PROJECT.relativize(document) + ": " + link.group());
				}
			}
		}
		assertThat(links).isGreaterThan(30);
		assertThat(broken).isEmpty();
	}

	@Test
	void brokenLinkShouldBeDetected() throws IOException {
		Path readme = PROJECT.resolve("README.md");
		assertThat(resolves(readme, "docs/networks.md", "ports")).isTrue();
		assertThat(resolves(readme, "docs/networks.md", "podman")).isFalse();
		assertThat(resolves(readme, "docs/network.md", null)).isFalse();
	}

	@Test
	void readmeShouldLinkToEveryPage() throws IOException {
		String readme = Files.readString(PROJECT.resolve("README.md"));
		try (Stream<Path> pages = Files.list(PROJECT.resolve("docs"))) {
			assertThat(pages.filter((page) -> page.toString().endsWith(".md")))
				.allSatisfy((page) -> assertThat(readme).contains("](docs/" + page.getFileName() + ")"));
		}
	}

	private static boolean resolves(Path document, String file, String heading) throws IOException {
		Path target = file.isEmpty() ? document : document.resolveSibling(file);
		if (!Files.exists(target)) {
			return false;
		}
		return heading == null || HEADING.matcher(Files.readString(target))
			.results()
			.anyMatch((found) -> anchor(found.group(1)).equals(heading));
	}

	/**
	 * Return the anchor that a link uses for a heading.
	 */
	private static String anchor(String heading) {
		return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
	}

	private static List<Path> documents() throws IOException {
		List<Path> documents = new ArrayList<>();
		try (Stream<Path> files = Stream.concat(Files.list(PROJECT), Files.walk(PROJECT.resolve("docs")))) {
			files.filter((file) -> file.toString().endsWith(".md")).sorted().forEach(documents::add);
		}
		return documents;
	}

}
