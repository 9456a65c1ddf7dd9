package io.macula.gossip.contract.value;

import java.math.BigDecimal;
import java.net.URI;
import java.time.DayOfWeek;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

import io.macula.gossip.event.ClusterEvent;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;

/**
 * Sample records, including ones with collections and generics.
 */
public final class Records {

	private Records() {
	}

	static void addTo(List<Sample> samples) {
		samples.add(Sample.of(new Primitives(true, (byte) 1, (short) 2, 3, Long.MAX_VALUE, 0.1f, 0.1, 'x')));
		samples.add(Sample.of(new Text("Zo\u00eb \"\n\ud83d\ude00")));
		samples.add(Sample.of(new Nulls(null, null, null)));
		samples.add(Sample.of(new Empty()));
		samples.add(Sample.of(new Nested(new Text("a"), new Text("b"))));
		samples.add(Sample.of(new Lists(List.of(new Text("a")), List.of(List.of(1L)))));
		samples.add(Sample.of(new ArrayValues(new int[] { 1 }, new byte[] { -1 }, new Text[] { new Text("a") })));
		samples.add(Sample
			.of(new ScalarKeys(Map.of(1L, new Text("a")), Map.of(new UUID(1, 2), 1L), Map.of(DayOfWeek.MONDAY, 1L))));
		samples.add(Sample.of(new RecordKeys(Map.of(new Nested(null, null), 1))));
		samples.add(Sample.of(new TextRecordKeys(Map.of(new Text("a"), 1))));
		samples.add(Sample.of(new Sets(new LinkedHashSet<>(Set.of("a", "b")), new TreeSet<>(Set.of("b", "a")),
				EnumSet.of(DayOfWeek.MONDAY))));
		samples.add(Sample.of(new OrderedSet(new LinkedHashSet<>(List.of("b", "a")))));
		samples.add(Sample.of(new LinkedSet(new LinkedHashSet<>(List.of("b", "a")))));
		samples.add(Sample.of(new Optionals(Optional.of("a"), Optional.empty(), OptionalInt.of(1))));
		samples.add(Sample.of(new Flags(true, true)));
		samples.add(Sample.of(new Abbreviations("a", "b", 1)));
		samples.add(Sample.of(new Computed(1)));
		samples.add(Sample.of(new Validated(List.of("a"))));
		samples.add(Sample.of(new TwoConstructors("a", 2)));
		samples.add(Sample.of(new Tree("a", List.of(new Tree("b", List.of())))));
		samples.add(Sample.of(new Generic(new Box<>(new Text("a")), new Box<>(List.of(1L)))));
		samples.add(Sample.of(new Wildcard(List.of(new Text("a")))));
		samples.add(new Sample(new UntypedNumbers(Map.of("count", 1L, "price", new BigDecimal("1.50"))),
				new UntypedNumbers(Map.of("count", 1, "price", 1.5)), "It loses its Java type"));
		samples.add(Sample
			.of(new LongDecimal(Map.of("price", new BigDecimal("12345678901234567.891"), "rate", 0.1 + 0.2))));
		samples.add(new Sample(new UntypedRecord(new Text("a")), new UntypedRecord(Map.of("text", "a")),
				"It loses its Java type"));
		samples.add(Sample.of(new Problem(ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, "a"))));
		samples.add(Sample.of(new TypedProblem(ProblemDetail.forStatus(HttpStatus.CONFLICT)),
				(value) -> value.detail().setType(URI.create("urn:sold-out"))));
		samples.add(Sample.of(new NullHeaders("/", null)));
	}

	@ClusterEvent("Primitives")
	public record Primitives(boolean flag, byte tiny, short small, int count, long big, float ratio, double rate,
			char letter) {
	}

	@ClusterEvent("Text")
	public record Text(String text) {
	}

	@ClusterEvent("Nulls")
	public record Nulls(String text, Integer count, List<String> lines) {
	}

	@ClusterEvent("Empty")
	public record Empty() {
	}

	@ClusterEvent("Nested")
	public record Nested(Text first, Text second) {
	}

	@ClusterEvent("Lists")
	public record Lists(List<Text> lines, List<List<Long>> matrix) {
	}

	@ClusterEvent("ArrayValues")
	public record ArrayValues(int[] numbers, byte[] bytes, Text[] texts) {
	}

	@ClusterEvent("ScalarKeys")
	public record ScalarKeys(Map<Long, Text> byId, Map<UUID, Long> byUuid, Map<DayOfWeek, Long> byDay) {
	}

	@ClusterEvent("RecordKeys")
	public record RecordKeys(Map<Nested, Integer> stock) {
	}

	@ClusterEvent("TextRecordKeys")
	public record TextRecordKeys(Map<Text, Integer> stock) {
	}

	@ClusterEvent("Sets")
	public record Sets(Set<String> tags, SortedSet<String> sorted, EnumSet<DayOfWeek> days) {
	}

	@ClusterEvent("OrderedSet")
	public record OrderedSet(Set<String> tags) {
	}

	@ClusterEvent("LinkedSet")
	public record LinkedSet(LinkedHashSet<String> tags) {
	}

	@ClusterEvent("Optionals")
	public record Optionals(Optional<String> some, Optional<String> none, OptionalInt count) {
	}

	@ClusterEvent("Flags")
	public record Flags(boolean isPaid, boolean hasStock) {
	}

	@ClusterEvent("Abbreviations")
	public record Abbreviations(String eTag, String imageURL, int line1) {
	}

	@ClusterEvent("Computed")
	public record Computed(int net) {
		public int getGross() {
			return 2 * this.net;
		}
	}

	@ClusterEvent("Validated")
	public record Validated(List<String> lines) {
		public Validated {
			lines = List.copyOf(lines);
		}
	}

	@ClusterEvent("TwoConstructors")
	public record TwoConstructors(String text, int count) {
		public TwoConstructors(String text) {
			this(text, 0);
		}
	}

	@ClusterEvent("Tree")
	public record Tree(String name, List<Tree> children) {
	}

	public record Box<T>(T value) {
	}

	@ClusterEvent("Generic")
	public record Generic(Box<Text> text, Box<List<Long>> ids) {
	}

	@ClusterEvent("Wildcard")
	public record Wildcard(List<? extends Text> texts) {
	}

	@ClusterEvent("UntypedNumbers")
	public record UntypedNumbers(Map<String, Object> details) {
	}

	@ClusterEvent("LongDecimal")
	public record LongDecimal(Map<String, Object> details) {
	}

	@ClusterEvent("UntypedRecord")
	public record UntypedRecord(Object value) {
	}

	@ClusterEvent("TypedProblem")
	public record TypedProblem(ProblemDetail detail) {
	}

	@ClusterEvent("Problem")
	public record Problem(ProblemDetail detail) {
	}

	@ClusterEvent("NullHeaders")
	public record NullHeaders(String path, HttpHeaders headers) {
	}

}
