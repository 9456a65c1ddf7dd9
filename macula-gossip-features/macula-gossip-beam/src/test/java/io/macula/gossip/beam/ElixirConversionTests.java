package io.macula.gossip.beam;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.beam.ElixirWriter.Use;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.MapTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.json.jackson3.JacksonMessageConverter;
import io.macula.gossip.message.MessageCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.function.SingletonSupplier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for {@link ElixirWriter} and {@link ElixirReader}, with both versions of Jackson.
 */
class ElixirConversionTests {

	/**
	 * So many that quadratic work takes minutes.
	 */
	private static final int COLLIDING = 1 << 17;

	static Stream<GossipMessageConverter> converters() {
		return Stream.of(JacksonMessageConverter.of(SingletonSupplier.of(() -> new JsonMapper())),
				io.macula.gossip.json.jackson2.JacksonMessageConverter.of(() -> null),
				JacksonMessageConverter.of(SingletonSupplier.of(() -> JsonMapper.builder()
					.propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
					.changeDefaultPropertyInclusion((value) -> value.withValueInclusion(JsonInclude.Include.NON_NULL))
					.build())));
	}

	@ParameterizedTest
	@MethodSource("converters")
	void plainRecordShouldConvertToTheSameTermWithAndWithoutJackson(GossipMessageConverter converter) {
		Plain plain = new Plain(null, true, 'x', 0.1f, new byte[] { -1 }, new BigDecimal("1.10"),
				Map.of(1, List.of(AtomTerm.of("a"))), Map.of(AtomTerm.of("k"), "v"), Map.of("camelCase", 1L << 40));
		assertThat(write(converter, plain)).isEqualTo(write(null, plain));
	}

	@ParameterizedTest
	@MethodSource("converters")
	void enumsAndUuidsShouldRoundTripAsText(GossipMessageConverter converter) {
		Texts texts = new Texts(Status.PAID, new UUID(0, 1), Map.of(Status.PAID, 1));
		Term term = write(converter, texts);
		assertThat(term).hasToString("#{status => <<\"PAID\">>,id => <<\"00000000-0000-0000-0000-000000000001\">>,"
				+ "counts => #{<<\"PAID\">> => 1}}");
		assertThat(new ElixirReader(converter).read(term, Texts.class)).isEqualTo(texts);
	}

	@ParameterizedTest
	@MethodSource("converters")
	void whenATypeHasJacksonAnnotationsShouldApplyThem(GossipMessageConverter converter) {
		assertThat(write(converter, List.of(new User("Ann", "hash", "a"), new Code("c"), new Card(1)))).hasToString(
				"[#{name => <<\"Ann\">>,eMail => <<\"a\">>},<<\"c\">>,#{type => <<\"ElixirConversionTests$Card\">>,"
						+ "number => 1,<<\"from input\">> => 2}]");
	}

	@ParameterizedTest
	@MethodSource("converters")
	void valueWithACircularReferenceShouldBeRejected(GossipMessageConverter converter) {
		assertThatIllegalArgumentException().isThrownBy(() -> write(converter, new Cycle()));
	}

	@ParameterizedTest
	@MethodSource("converters")
	void readerShouldConvertAnAmbiguousTermToTheDeclaredJavaType(GossipMessageConverter converter) {
		Term keywords = ListTerm.of(TupleTerm.of(AtomTerm.of("limit"), Term.of(5)));
		Term term = Term.of(Map.of("text", List.of(104, 105), "bytes", "hi", "price", "9.90", "status",
				AtomTerm.of("paid"), "options", keywords, "pairs", keywords, "undeclared", new byte[] { -1 }));
		assertThat(new ElixirReader(converter).read(term, Declared.class)).usingRecursiveComparison()
			.isEqualTo(new Declared("hi", new byte[] { 104, 105 }, new BigDecimal("9.90"), Status.PAID,
					Map.of("limit", 5), List.of(List.of("limit", 5))));
	}

	@ParameterizedTest
	@MethodSource("converters")
	void readerShouldThrowWhenATermDoesNotMatchTheDeclaredFields(GossipMessageConverter converter) {
		for (Map<String, ?> fields : List.<Map<String, ?>>of(Map.of("text", new byte[] { -1 }),
				Map.of("text", List.of("a")), Map.of("status", 0), Map.of("other", 1),
				Map.of("text", ListTerm.withTail(List.of(Term.of(1)), Term.of(2))))) {
			assertThatRuntimeException().as("reading %s fails, because it does not match the Java type", fields)
				.isThrownBy(() -> new ElixirReader(converter).read(Term.of(fields), Declared.class));
		}
	}

	@Test
	@Timeout(20)
	void mapWithCollidingKeysShouldBeReadInLinearTime() {
		MapTerm map = keys(COLLIDING, ElixirConversionTests::collidingTuple);
		ElixirReader reader = new ElixirReader(null);
		assertThat(reader.read(map, Object.class) == map).as("the map stays a term").isTrue();
		assertThat(((Map<?, ?>) reader.read(Term.of(Map.of("nested", map)), Map.class)).get("nested") == map)
			.as("the nested map stays a term")
			.isTrue();
	}

	@Test
	@Timeout(20)
	void mapWithCollidingKeysShouldBeWrittenInLinearTime() {
		// As binaries, "aA" and "BB" have the same hash code
		Map<String, Integer> map = new HashMap<>();
		IntStream.range(0, COLLIDING)
			.forEach((number) -> map
				.put(Integer.toBinaryString(COLLIDING + number).replace("0", "aA").replace("1", "BB"), number));
		assertThat(List.of(write(null, map), new MessageCodec(null).write(map, false)))
			.extracting((term) -> ((MapTerm) term).size())
			.containsOnly(COLLIDING);
	}

	@ParameterizedTest
	@MethodSource("converters")
	void largeSetShouldBeRefusedOnlyIfItsMembersCollide(GossipMessageConverter converter) {
		ElixirReader reader = new ElixirReader(converter);
		Term cells = Term.of(Map.of("cells", set((number) -> TupleTerm.of(Term.of(number), Term.of(number)))));
		assertThat(((Grid) reader.read(cells, Grid.class)).cells()).hasSize(3000);
		Term colliding = Term.of(Map.of("cells", set(ElixirConversionTests::collidingTuple)));
		assertThatRuntimeException().isThrownBy(() -> reader.read(colliding, Grid.class));
	}

	@ParameterizedTest
	@MethodSource("converters")
	void keysShouldBeRefusedOnlyIfTheyCollideAsTheDeclaredType(GossipMessageConverter converter) {
		ElixirReader reader = new ElixirReader(converter);
		Tables spread = (Tables) reader.read(Term.of(Map.of("cells", cells(1), "counts", counts(1))), Tables.class);
		assertThat(spread.cells()).isInstanceOf(HashSet.class).hasSize(3000).contains(new Cell(2, -2));
		assertThat(spread.counts()).isInstanceOf(HashMap.class).hasSize(3000);
		for (Map<String, ?> colliding : List.of(Map.of("cells", cells(31)), Map.of("counts", counts(31)))) {
			assertThatRuntimeException().isThrownBy(() -> reader.read(Term.of(colliding), Tables.class))
				.withMessageContaining("the same hash code");
		}
	}

	@ParameterizedTest
	@MethodSource("converters")
	void collidingTextShouldBeReadBecauseASetSortsIt(GossipMessageConverter converter) {
		List<String> texts = IntStream.range(4096, 8192)
			.mapToObj((number) -> Integer.toBinaryString(number).replace("0", "Aa").replace("1", "BB"))
			.toList();
		Tables tables = (Tables) new ElixirReader(converter).read(Term.of(Map.of("any", texts)), Tables.class);
		assertThat(tables.any()).hasSameSizeAs(texts);
	}

	/**
	 * They collide if the factor is 31.
	 */
	private static List<Map<String, Integer>> cells(int factor) {
		return IntStream.range(0, 3000).mapToObj((x) -> Map.of("x", x, "y", -factor * x)).toList();
	}

	private static Map<String, Integer> counts(int factor) {
		Map<String, Integer> counts = new HashMap<>();
		IntStream.range(0, 3000).forEach((x) -> counts.put(x + "," + -factor * x, x));
		return counts;
	}

	private static Term collidingTuple(int number) {
		return TupleTerm.of(Term.of(number), Term.of(31 * (COLLIDING - number)));
	}

	private static Term set(IntFunction<Term> member) {
		return Structs.of("MapSet", Map.of("map", keys(3000, member)));
	}

	private static MapTerm keys(int count, IntFunction<Term> key) {
		Map<Term, Term> entries = new IdentityHashMap<>();
		IntStream.range(0, count).forEach((number) -> entries.put(key.apply(number), Structs.NIL));
		return MapTerm.of(entries);
	}

	private static Term write(GossipMessageConverter converter, Object value) {
		return new ElixirWriter(converter).write(value, Use.BROADCAST);
	}

	enum Status {

		PAID, PARTLY_PAID

	}

	record Plain(String homeURL, boolean isNew, char xAxis, float ratio, byte[] bytes, BigDecimal unitPrice,
			Map<Integer, List<Term>> byNumber, Map<Term, String> byAtom, Map<String, Object> byText) {
	}

	record Grid(Set<List<Integer>> cells) {
	}

	record Cell(int x, int y) {

		/**
		 * Jackson reads a map's key with this method.
		 */
		@JsonCreator
		static Cell valueOf(String key) {
			String[] parts = key.split(",");
			return new Cell(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
		}

	}

	record Tables(Set<Cell> cells, Map<Cell, Integer> counts, Set<Object> any) {
	}

	record Texts(Status status, UUID id, Map<Status, Integer> counts) {
	}

	record User(String name, @JsonIgnore String passwordHash, @JsonProperty("eMail") String address) {
	}

	record Code(@JsonValue String value) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
	record Card(int number) {

		@JsonAnyGetter
		Map<String, Integer> others() {
			return Map.of("from input", 2);
		}

	}

	record Declared(String text, byte[] bytes, BigDecimal price, Status status, Map<String, Integer> options,
			List<List<Object>> pairs) {
	}

	public static class Account {

		public String getOwnerName() {
			return null;
		}

		public BigDecimal getBalance() {
			return new BigDecimal("12345678901234567.89");
		}

	}

	public static class Cycle {

		public List<Cycle> getSelf() {
			return List.of(this);
		}

	}

}
