package io.macula.gossip.benchmarks.comparison;

import java.nio.file.Path;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class ClassPathTests {

	@Test
	void versionShouldBeReadFromJarName() {
		ClassPath pekko = of("pekko-cluster_2.13-1.6.0.jar", "pekko-cluster-typed_2.13-1.7.0.jar");
		assertThat(pekko.version("pekko-cluster-typed_2.13")).isEqualTo("1.7.0");
	}

	@Test
	void whenModuleIsNotBuiltShouldNameTheBuildCommand() {
		assertThatIllegalStateException().isThrownBy(() -> ClassPath.of("nowhere"))
			.withMessageContaining("mvn package -f benchmarks/comparison");
	}

	private static ClassPath of(String... jars) {
		return new ClassPath(Stream.of(jars).map(Path::of).toList());
	}

}
