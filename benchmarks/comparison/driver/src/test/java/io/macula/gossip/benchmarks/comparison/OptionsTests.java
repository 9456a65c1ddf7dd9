package io.macula.gossip.benchmarks.comparison;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class OptionsTests {

	@Test
	void whenNoOptionIsGivenShouldUseDefaults() {
		Options options = Options.parse();
		assertThat(options.only()).isEmpty();
		assertThat(options.number("--rounds")).isEqualTo(5);
		assertThat(options.isShort()).isFalse();
	}

	@Test
	void onlyTheNamedSystemsAreMeasured() {
		assertThat(Options.parse("--only", "ours,jgroups").only()).containsExactly("ours", "jgroups");
	}

	@Test
	void whenSystemIsUnknownShouldListAvailableSystems(@TempDir Path directory) {
		Options options = Options.parse("--only", "zookeeper");
		assertThatIllegalArgumentException().isThrownBy(() -> Systems.all(options, directory))
			.withMessageContaining("'zookeeper'")
			.withMessageContaining("jgroups");
	}

	@Test
	void whenDirectoryHasNoCompiledModulesShouldNameTheMissingFile(@TempDir Path directory) {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> Systems.all(Options.parse("--original", directory.toString()), directory))
			.withMessageContainingAll("--original", directory.toString(), "macula_cluster_gossip.beam");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> Systems.all(Options.parse("--libcluster", directory.toString()), directory))
			.withMessageContainingAll("--libcluster", "Elixir.Cluster.Supervisor.beam");
	}

	@Test
	void optionAfterShortShouldOverrideIt() {
		Options options = Options.parse("--short", "--bound", "5");
		assertThat(options.number("--rounds")).isOne();
		assertThat(options.seconds("--bound")).hasSeconds(5);
	}

	@Test
	void whenOptionIsInvalidShouldExplainTheError() {
		assertThatIllegalArgumentException().isThrownBy(() -> Options.parse("--round", "5"))
			.withMessageContaining("Unknown option or missing value: --round")
			.withMessageContaining("--rounds N");
		assertThatIllegalArgumentException().isThrownBy(() -> Options.parse("--rounds"));
		assertThatIllegalArgumentException().isThrownBy(() -> Options.parse("--rounds", "many").number("--rounds"))
			.withMessageContaining("many");
	}

}
