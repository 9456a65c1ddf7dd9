package io.macula.gossip;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

import io.macula.gossip.testing.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@code docs/kubernetes.md} quotes the manifests that CI deploys.
 */
class DocumentedManifestsTests {

	@Test
	void kubernetesManifestsInTheDocsShouldMatchTheSampleFiles() throws IOException {
		String manifests = read("sample-app/kubernetes/service.yaml") + read("sample-app/kubernetes/member.yaml");
		List<String> quoted = Pattern.compile("```yaml\\n(.*?)```", Pattern.DOTALL)
			.matcher(read("docs/kubernetes.md"))
			.results()
			.map((block) -> block.group(1))
			.toList();
		assertThat(quoted).hasSize(2).allSatisfy((block) -> assertThat(manifests).contains(block));
	}

	private static String read(String file) throws IOException {
		return Files.readString(Project.ROOT.resolve(file));
	}

}
