package io.macula.gossip.etf;

import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link MapTerm}.
 */
class MapTermTests {

	private static final Term A = AtomTerm.of("a");

	private static final Term B = AtomTerm.of("b");

	private static final Term ONE = IntegerTerm.of(1);

	@Test
	void insertionOrderShouldAffectIterationButNotEquality() {
		MapTerm term = map(B, ONE, A, B);
		assertThat(term).isEqualTo(map(A, B, B, ONE)).hasSameHashCodeAs(map(A, B, B, ONE));
		assertThat(term.entries()).containsExactly(Map.entry(B, ONE), Map.entry(A, B));
		assertThat(term).hasToString("#{b => 1,a => b}");
		assertThat(term.size()).isEqualTo(2);
	}

	@Test
	void mapsWithADifferentKeyOrValueShouldNotBeEqual() {
		assertThat(MapTerm.of(A, ONE)).isNotEqualTo(MapTerm.of(B, ONE))
			.isNotEqualTo(MapTerm.of(A, B))
			.isNotEqualTo(MapTerm.EMPTY)
			.isNotEqualTo(A);
	}

	@Test
	void getShouldDistinguishAnIntegerKeyFromAFloatKeyOfTheSameValue() {
		MapTerm term = map(ONE, A, FloatTerm.of(1), B);
		assertThat(term.get(ONE)).isEqualTo(A);
		assertThat(term.get(FloatTerm.of(1))).isEqualTo(B);
		assertThat(term.get(A)).isNull();
	}

	@Test
	void getShouldFindAKeyThatIsItselfAMap() {
		MapTerm term = MapTerm.of(map(A, ONE, B, A), B);
		assertThat(term.get(map(B, A, A, ONE))).isEqualTo(B);
		assertThat(term.get(map(B, A, A, A))).isNull();
	}

	@Test
	void modifyingTheSourceMapShouldNotChangeTheTerm() {
		Map<Term, Term> pairs = new LinkedHashMap<>(Map.of(A, ONE));
		MapTerm term = MapTerm.of(pairs);
		pairs.clear();
		assertThat(term.entries()).hasSize(1);
		assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(() -> term.entries().clear());
	}

	@Test
	void largeMapWithMixedKeyTypesShouldNotBeConvertedToAJavaMap() {
		Map<Term, Term> keys = new LinkedHashMap<>();
		for (int i = 0; i < Keys.MOST_UNSORTED; i++) {
			keys.put(Term.of((i % 2 == 0) ? (Object) i : String.valueOf(i)), ONE);
		}
		assertThat(MapTerm.of(keys).toJava()).isInstanceOf(Map.class);
		keys.put(A, ONE);
		assertThat(MapTerm.of(keys).toJava()).isInstanceOf(MapTerm.class);
		keys.keySet().removeIf((key) -> key instanceof IntegerTerm);
		for (int i = 0; i < Keys.MOST_UNSORTED; i++) {
			keys.put(Term.of("more-" + i), ONE);
		}
		assertThat(MapTerm.of(keys).toJava()).as("a large map converts to a Java map if all its keys become strings")
			.isInstanceOf(Map.class);
	}

	@Test
	void mapWithDuplicateKeysShouldBeRejected() {
		Map<Term, Term> pairs = new IdentityHashMap<>();
		for (String name : List.of("a", "b", "a")) {
			pairs.put(new AtomTerm(name), ONE);
		}
		assertThatIllegalArgumentException().isThrownBy(() -> MapTerm.of(pairs))
			.withMessageContaining("Duplicate key a");
	}

	private static MapTerm map(Term key, Term value, Term otherKey, Term otherValue) {
		Map<Term, Term> pairs = new LinkedHashMap<>();
		pairs.put(key, value);
		pairs.put(otherKey, otherValue);
		return MapTerm.of(pairs);
	}

}
