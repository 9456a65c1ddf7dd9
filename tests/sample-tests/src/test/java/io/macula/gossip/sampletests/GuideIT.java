package io.macula.gossip.sampletests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.jayway.jsonpath.JsonPath;
import io.macula.gossip.testing.Baseline;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Project;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Extracts the example application and its test from the guide, compiles both, and runs
 * the application.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GuideIT {

	/** Matches a file's name and the code block after it. */
	private static final Pattern FILE = Pattern.compile(
			"`((?:src/[\\w/.-]+)|Dockerfile|compose\\.yaml)`[^`\\n]*(?:`[^`\\n]*`)?:\\n\\n```\\w+\\n(.*?)```",
			Pattern.DOTALL);

	@TempDir
	private Path application;

	@Test
	void applicationFromTheGuideShouldConnectOnlyToNodesWithTheSameSecret() throws Exception {
		assertConnectsOnlyWithTheSameSecret(Project.ROOT);
	}

	@Test
	@Requires(Baseline.class)
	void applicationFromTheBaselinesGuideShouldStillWork() throws Exception {
		assertConnectsOnlyWithTheSameSecret(Baseline.DIRECTORY);
	}

	private void assertConnectsOnlyWithTheSameSecret(Path checkout) throws Exception {
		write(checkout);
		Program orders = new Program(this.application, "com.example.orders.OrdersApplication");
		orders.compile("src/main/java", "src/test/java");
		try (ChildProcess first = orders.start("first", "--spring.profiles.active=secured");
				ChildProcess second = orders.start("second", "--spring.profiles.active=secured");
				ChildProcess unsecured = orders.start("unsecured")) {
			first.awaitLine((line) -> line.contains("second@127.0.0.1 joined: orders in zone north"));
			String web = Program.webPort(first);
			assertThat(Program.get(web, "/prices/apples")).isEqualTo("[\"second@127.0.0.1 sells it for 60\"]");
			unsecured.awaitLine((line) -> line.contains("is open: any host"));
			Awaitility.await()
				.until(() -> JsonPath.<List<String>>read(Program.get(web, "/actuator/gossip"), "$..refused[*].reason")
					.contains("unsigned"));
			assertThat(JsonPath.<List<String>>read(Program.get(web, "/actuator/gossip"), "$..members[*].name"))
				.containsExactly("second@127.0.0.1");
			second.terminate();
			first.awaitLine((line) -> line.contains("second@127.0.0.1 is down (it was stopped normally)"));
		}
	}

	/**
	 * The container tests use the sample's Docker files, not the guide's. The guide's
	 * files must therefore match the sample's files, apart from the application name.
	 */
	@Test
	void dockerFilesInTheGuideShouldMatchTheSampleApplication() throws IOException {
		write(Project.ROOT);
		String image = Files.readString(Project.ROOT.resolve("sample-app/Dockerfile"))
			.replace("ARG BASE_IMAGE=eclipse-temurin:17-jre\n", "")
			.replace("${BASE_IMAGE}", "eclipse-temurin:17-jre")
			.replace("sample-app", "orders");
		assertThat(instructions(Files.readString(this.application.resolve("Dockerfile"))))
			.isEqualTo(instructions(image));
		assertThat(Files.readString(this.application.resolve("compose.yaml"))).contains("build: .",
				"node1:\n    <<: *node\n    ports:\n      - \"127.0.0.1:8080:8080\"\n  node2: *node\n  node3: *node");
	}

	private static List<String> instructions(String dockerfile) {
		return dockerfile.lines().filter((line) -> !line.isBlank() && !line.startsWith("#")).toList();
	}

	private void write(Path checkout) throws IOException {
		Map<String, String> files = FILE.matcher(Files.readString(checkout.resolve("docs/guide.md")))
			.results()
			.collect(Collectors.toMap((file) -> file.group(1), (file) -> file.group(2), String::concat));
		assertThat(files).hasSize(8);
		for (Map.Entry<String, String> file : files.entrySet()) {
			Path path = this.application.resolve(file.getKey());
			Files.createDirectories(path.getParent());
			Files.writeString(path, file.getValue());
		}
	}

}
