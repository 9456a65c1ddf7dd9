package io.macula.gossip.registry;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Project;
import io.macula.gossip.testing.Requires;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.core.io.ClassPathResource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs every alert in the manual through {@code promtool test rules}.
 */
@Requires(PrometheusIT.Installed.class)
class DocumentedAlertsIT {

	@Test
	void eachAlertShouldFireOnlyForTheExpectedTimeSeries(@TempDir Path directory) throws IOException {
		StringBuilder manual = new StringBuilder();
		try (DirectoryStream<Path> pages = Files.newDirectoryStream(Project.ROOT.resolve("docs"), "*.md")) {
			for (Path page : pages) {
				manual.append(Files.readString(page));
			}
		}
		String rules = Stream
			.concat(find("(?s)( *- alert: .*?)\\R```", manual).map(String::stripIndent),
					find("[Aa]lert on `([^`]+ > \\d+)`", manual).distinct().map("- alert: Inline\n  expr: "::concat))
			.collect(Collectors.joining("\n"));
		Files.writeString(directory.resolve("alerts.yml"), "groups:\n- name: manual\n  rules:\n" + rules.indent(2));
		String histories = new ClassPathResource("alert-histories.yml").getContentAsString(StandardCharsets.UTF_8);
		assertThat(find("- alert: (\\w+)", rules))
			.containsExactlyInAnyOrderElementsOf(find("alertname=\"(\\w+)", histories).distinct().toList());
		assertThat(ChildProcess.run(List.of("promtool", "test", "rules",
				Files.writeString(directory.resolve("histories.yml"), histories).toString()))
			.output()).contains("SUCCESS");
	}

	private static Stream<String> find(String regex, CharSequence text) {
		return Pattern.compile(regex).matcher(text).results().map((found) -> found.group(1));
	}

}
