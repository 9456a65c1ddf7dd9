package io.macula.gossip.etf;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link AtomTerm}.
 */
class AtomTermTests {

	@Test
	void atomsWithTheSameNameShouldBeEqual() {
		assertThat(AtomTerm.of("ok")).isEqualTo(new AtomTerm("ok")).hasSameHashCodeAs(new AtomTerm("ok"));
		assertThat(AtomTerm.of("ok")).isNotEqualTo(AtomTerm.of("error"));
	}

	@Test
	void whenNameHas255CharactersShouldAcceptIt() {
		assertThat(AtomTerm.of("\uD83D\uDE00".repeat(255)).name()).hasSize(510);
	}

	@Test
	void whenNameHas256CharactersShouldRefuseIt() {
		assertThatIllegalArgumentException().isThrownBy(() -> AtomTerm.of("a".repeat(256)))
			.withMessageContainingAll("255", "256");
	}

	@Test
	void atomNameWithAnUnpairedSurrogateShouldBeRejected() {
		assertThatIllegalArgumentException().isThrownBy(() -> AtomTerm.of("a\uD83D"))
			.withMessageContaining("surrogate");
		assertThatIllegalArgumentException().isThrownBy(() -> AtomTerm.of("\uDE00a"));
	}

}
