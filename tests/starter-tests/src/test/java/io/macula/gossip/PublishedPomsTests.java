package io.macula.gossip;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;

import io.macula.gossip.testing.Project;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the POMs of the published modules. The built artifacts are checked separately, by
 * {@code .ci/release-dry-run}.
 */
class PublishedPomsTests {

	private static final Path PROJECT = Project.ROOT;

	private static final String FEATURES = "macula-gossip-features/";

	private static final Pattern OLDEST_BOOT = Pattern.compile("-Dspring-boot\\.version=([\\d.]+)");

	private static final XPath XPATH = XPathFactory.newInstance().newXPath();

	private final Document parent = read("pom.xml");

	private final Document bom = read("macula-gossip-bom/pom.xml");

	@Test
	void bomShouldListEveryPublishedJar() {
		assertThat(published()).isNotEmpty();
		assertThat(texts(this.bom, "/project/dependencyManagement/dependencies/dependency/artifactId"))
			.containsExactlyInAnyOrderElementsOf(published().keySet());
		assertThat(texts(this.bom, "/project/dependencyManagement/dependencies/dependency/version"))
			.containsOnly("${project.version}");
	}

	@ParameterizedTest
	@ValueSource(strings = { "groupId", "version", "url", "licenses", "developers", "scm",
			"profiles/profile[id = 'release']/build" })
	void bomShouldHaveNoParentAndMatchProjectMetadata(String element) {
		assertThat(texts(this.bom, "/project/parent")).isEmpty();
		assertThat(texts(this.bom, "/project/" + element)).isNotEmpty()
			.isEqualTo(texts(this.parent, "/project/" + element));
	}

	@Test
	void bomShouldUseTheSamePluginsAsTheParentPom() {
		String plugins = "/project/build/pluginManagement/plugins/plugin";
		assertThat(texts(this.parent, plugins)).containsAll(texts(this.bom, plugins));
	}

	@Test
	void publishedModulesShouldDependOnlyOnSpringBoot() {
		published().forEach(
				(name, pom) -> assertThat(dependencies(pom)).as("group IDs of the required dependencies of %s", name)
					.isNotEmpty()
					.allMatch((group) -> List.of("io.macula", "org.springframework", "org.springframework.boot")
						.contains(group)));
	}

	@Test
	void eachPomShouldHaveItsOwnNameAndDescription() {
		published().forEach((name, pom) -> {
			assertThat(texts(pom, "/project/name")).containsExactly(name);
			assertThat(texts(pom, "/project/description")).singleElement().asString().isNotBlank();
		});
	}

	@Test
	void readmeShouldNameCurrentAndTestedVersions() throws IOException {
		String readme = Files.readString(PROJECT.resolve("README.md"));
		String version = texts(this.parent, "/project/version").get(0);
		assertThat(readme).contains("<version>" + version + "</version>", "starter:" + version + "\"");
		assertThat(texts(read("sample-app/pom.xml"), "/project/properties/macula-gossip.version"))
			.containsExactly(version);
		String newest = texts(this.parent, "/project/properties/spring-boot.version").get(0);
		String ci = Files.readString(PROJECT.resolve(".ci/run"));
		String oldest = OLDEST_BOOT.matcher(ci).results().findFirst().orElseThrow().group(1);
		String boot3 = texts(this.parent, "/project/properties/spring-boot-3.version").get(0);
		assertThat(readme).contains("Spring Boot %s, %s and %s,".formatted(boot3, oldest, newest));
	}

	/**
	 * Return the group IDs of the dependencies that a module adds to an application's
	 * class path.
	 */
	private static List<String> dependencies(Document pom) {
		return texts(pom, "/project/dependencies/dependency[not(optional = 'true')]"
				+ "[not(scope = 'test') and not(scope = 'provided')]/groupId");
	}

	private Map<String, Document> published() {
		Map<String, Document> published = new LinkedHashMap<>();
		List<String> modules = new ArrayList<>(texts(this.parent, "/project/modules/module"));
		texts(read(FEATURES + "pom.xml"), "/project/modules/module").forEach((name) -> modules.add(FEATURES + name));
		for (String module : modules) {
			Document pom = read(module + "/pom.xml");
			boolean jar = texts(pom, "/project/packaging").isEmpty();
			if (jar && !texts(pom, "/project/properties/maven.deploy.skip").contains("true")) {
				published.put(module.replace(FEATURES, ""), pom);
			}
		}
		return published;
	}

	private static List<String> texts(Document pom, String path) {
		try {
			NodeList found = (NodeList) XPATH.evaluate(path, pom, XPathConstants.NODESET);
			List<String> texts = new ArrayList<>();
			for (int i = 0; i < found.getLength(); i++) {
				texts.add(text(found.item(i)));
			}
			return texts;
		}
		catch (XPathExpressionException ex) {
			throw new IllegalArgumentException(path, ex);
		}
	}

	/**
	 * Return the content of an XML element as a string for comparison. Each child element
	 * appears as {@code name(content)}.
	 */
	private static String text(Node node) {
		StringBuilder text = new StringBuilder();
		NodeList children = node.getChildNodes();
		for (int i = 0; i < children.getLength(); i++) {
			Node child = children.item(i);
			if (child instanceof Element) {
				text.append(child.getNodeName()).append('(').append(text(child)).append(')');
			}
			else if (child.getNodeType() == Node.TEXT_NODE) {
				text.append(child.getTextContent().strip());
			}
		}
		return text.toString();
	}

	private static Document read(String pom) {
		try {
			return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(PROJECT.resolve(pom).toFile());
		}
		catch (Exception ex) {
			throw new IllegalStateException(pom, ex);
		}
	}

}
