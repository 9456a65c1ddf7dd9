package io.macula.gossip.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.Collectors;

import com.jayway.jsonpath.JsonPath;
import io.macula.gossip.testing.Baseline;
import io.macula.gossip.testing.Project;
import io.macula.gossip.testing.Requires;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the baseline's properties keep their types and defaults, unless the
 * changelog has an upgrade step for them.
 */
@Requires(Baseline.class)
class BaselinePropertiesIT {

	@Test
	void propertyShouldBeUnchangedOrHaveAnUpgradeStep() throws IOException {
		Map<String, String> current = properties(Build.CURRENT);
		String latest = Files.readString(Project.ROOT.resolve("CHANGELOG.md")).split("\n## ")[1];
		assertThat(properties(Build.BASELINE)).hasSizeGreaterThan(30).allSatisfy((name, definition) -> {
			if (!definition.equals(current.get(name))) {
				assertThat(latest.split("### Upgrade steps")[1]).contains(name.substring("macula.gossip.".length()));
			}
		});
	}

	private static Map<String, String> properties(Build build) throws IOException {
		try (JarFile jar = new JarFile(build.jar("macula-gossip-autoconfigure").toFile())) {
			List<Map<String, Object>> properties = JsonPath
				.read(jar.getInputStream(jar.getEntry("META-INF/spring-configuration-metadata.json")), "$.properties");
			return properties.stream()
				.collect(Collectors.toMap((property) -> (String) property.get("name"),
						(property) -> property.get("type") + " = " + property.get("defaultValue")));
		}
	}

}
