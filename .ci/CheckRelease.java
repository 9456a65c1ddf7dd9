import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;

import org.w3c.dom.Document;

/**
 * Checks that a folder of deployed artifacts meets Maven Central's requirements. Each POM
 * must have the project metadata. Each jar must have a sources jar and a Javadoc jar.
 * Each file must have checksums and a signature from a key in the local keyring.
 */
class CheckRelease {

	private static final List<String> REQUIRED_ELEMENTS = List.of("name", "description", "url",
			"licenses/license/name", "licenses/license/url", "developers/developer/name", "scm/connection",
			"scm/developerConnection", "scm/url");

	private static final XPath XPATH = XPathFactory.newInstance().newXPath();

	private final List<String> problems = new ArrayList<>();

	private final Map<String, Document> poms = new HashMap<>();

	public static void main(String[] arguments) throws Exception {
		CheckRelease check = new CheckRelease();
		check.checkFolder(Path.of(arguments[0]));
		check.problems.forEach(System.err::println);
		if (!check.problems.isEmpty()) {
			System.exit(1);
		}
		System.out.println("These artifacts meet Maven Central's requirements: "
				+ String.join(", ", new TreeSet<>(check.poms.keySet())));
	}

	private void checkFolder(Path folder) throws Exception {
		List<Path> files;
		try (Stream<Path> found = Files.walk(folder)) {
			files = found.filter((file) -> file.toString().endsWith(".pom")).sorted().toList();
		}
		for (Path file : files) {
			Document pom = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
			this.poms.put(text(pom, "artifactId"), pom);
		}
		for (Path file : files) {
			Document pom = this.poms.get(file.getParent().getParent().getFileName().toString());
			checkMetadata(pom);
			String base = file.toString().substring(0, file.toString().length() - ".pom".length());
			List<String> suffixes = text(pom, "packaging").equals("pom") ? List.of(".pom")
					: List.of(".pom", ".jar", "-sources.jar", "-javadoc.jar");
			for (String suffix : suffixes) {
				checkSignatureAndChecksums(Path.of(base + suffix));
			}
			checkJavadoc(Path.of(base + "-javadoc.jar"));
		}
		checkArtifactList();
	}

	private void checkJavadoc(Path file) throws Exception {
		if (!Files.exists(file)) {
			return;
		}
		try (ZipFile jar = new ZipFile(file.toFile())) {
			for (ZipEntry page : jar.stream().toList()) {
				String html = new String(jar.getInputStream(page).readAllBytes(), "UTF-8");
				if (html.lines()
					.anyMatch((line) -> line.matches(".*class=\"(type|package)-signature\".*@Internal.*"))) {
					this.problems.add(page + " is internal: exclude it from the Javadoc in the module's POM");
				}
			}
		}
	}

	private void checkMetadata(Document pom) {
		for (String path : REQUIRED_ELEMENTS) {
			if (inherited(pom, path).isBlank() || inherited(pom, path).contains("${")) {
				this.problems.add("The POM of " + text(pom, "artifactId") + " has no literal value for " + path);
			}
		}
	}

	/**
	 * Return a value from a POM or its parents. The name and description are not
	 * inherited, because the parent's values describe another artifact.
	 */
	private String inherited(Document pom, String path) {
		String value = text(pom, path);
		Document parent = this.poms.get(text(pom, "parent/artifactId"));
		if (!value.isBlank() || parent == null || path.equals("name") || path.equals("description")) {
			return value;
		}
		return inherited(parent, path);
	}

	private void checkSignatureAndChecksums(Path file) throws IOException, InterruptedException {
		List<Path> expected = Stream.of("", ".asc", ".md5", ".sha1").map((suffix) -> Path.of(file + suffix)).toList();
		List<Path> missing = expected.stream().filter((path) -> !Files.isRegularFile(path)).toList();
		missing.forEach((path) -> this.problems.add(path.getFileName() + " is missing"));
		if (missing.isEmpty()) {
			Process gpg = new ProcessBuilder("gpg", "--batch", "--verify", expected.get(1).toString(), file.toString())
				.redirectErrorStream(true)
				.start();
			String output = new String(gpg.getInputStream().readAllBytes());
			if (gpg.waitFor() != 0) {
				this.problems.add(file.getFileName() + " has an invalid signature: " + output);
			}
		}
	}

	/**
	 * Check that the deployed artifacts are exactly the BOM, the parent POMs and the
	 * artifacts that the BOM lists.
	 */
	private void checkArtifactList() {
		List<String> expected = new ArrayList<>(List.of("macula-gossip-bom", "macula-gossip-parent", "macula-gossip-features"));
		Document bom = this.poms.get("macula-gossip-bom");
		for (int i = 1; bom != null; i++) {
			String artifact = text(bom, "dependencyManagement/dependencies/dependency[" + i + "]/artifactId");
			if (artifact.isEmpty()) {
				break;
			}
			expected.add(artifact);
		}
		if (!this.poms.keySet().equals(new TreeSet<>(expected))) {
			this.problems.add("Expected the artifacts " + expected + ", but found " + this.poms.keySet());
		}
	}

	private static String text(Document pom, String path) {
		try {
			return XPATH.evaluate("/project/" + path, pom).strip();
		}
		catch (XPathExpressionException ex) {
			throw new IllegalArgumentException(path, ex);
		}
	}

}
