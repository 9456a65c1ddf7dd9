package io.macula.gossip.sampletests;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.jayway.jsonpath.JsonPath;
import io.macula.gossip.sample.SampleApplication;
import io.macula.gossip.testing.Baseline;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compiles and runs the baseline's README application and sample with this version.
 * {@link GuideIT} and {@link DocumentedSnippetsIT} cover the rest of its manual.
 */
@Requires(Baseline.class)
class BaselineProgramIT {

	@TempDir
	private Path directory;

	@Test
	void listenerOfTheReadmeShouldLogTheOtherInstance() throws Exception {
		Path readme = Baseline.DIRECTORY.resolve("README.md");
		Files.writeString(Files.createDirectories(this.directory.resolve("src/main/java")).resolve("Demo.java"), """
				package demo;
				import io.macula.gossip.*;
				import org.slf4j.*;
				import org.springframework.context.event.EventListener;
				import org.springframework.stereotype.Component;
				@org.springframework.boot.autoconfigure.SpringBootApplication
				public class Demo {
					public static void main(String[] args) {
						org.springframework.boot.SpringApplication.run(Demo.class, args);
					}
				}
				""" + DocumentedSnippetsIT.snippets(readme).get(0));
		Files.writeString(
				Files.createDirectories(this.directory.resolve("src/main/resources")).resolve("application.yml"),
				Files.readString(readme).split("```yaml\n")[1].split("```")[0]);
		Program demo = new Program(this.directory, "demo.Demo");
		demo.compile("src/main/java");
		try (ChildProcess first = demo.start("first", "--spring.profiles.active=secured");
				ChildProcess second = demo.start("second", "--spring.profiles.active=secured")) {
			first.awaitLine((line) -> line.contains("second@127.0.0.1 is up; connected to [second@127.0.0.1]"));
			second.terminate();
			first.awaitLine((line) -> line.contains("second@127.0.0.1 is down: LINK_CLOSED, graceful: true"));
		}
	}

	@Test
	void sampleShouldFormAClusterWithOneLeader() throws Exception {
		FileSystemUtils.copyRecursively(Baseline.DIRECTORY.resolve("sample-app/src").toRealPath(),
				this.directory.resolve("src"));
		Program sample = new Program(this.directory, SampleApplication.class.getName());
		sample.compile("src/main/java");
		try (ChildProcess first = sample.start("first"); ChildProcess second = sample.start("second")) {
			Awaitility.await().ignoreExceptions().untilAsserted(() -> {
				String state = Program.get(Program.webPort(first), "/actuator/gossip/default");
				String other = Program.get(Program.webPort(second), "/actuator/gossip/default");
				assertThat(JsonPath.<List<String>>read(state, "$.members[?(@.ready == true)].name"))
					.containsExactly("second@127.0.0.1");
				assertThat(JsonPath.<String>read(state, "$.leader")).isNotNull()
					.isEqualTo(JsonPath.read(other, "$.leader"));
			});
		}
	}

}
