package io.macula.gossip.cache.digest;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ValueDigest}.
 */
class ValueDigestTests {

	private static List<Object> distinctValues() {
		Node loop = new Node(null);
		loop.next = new Node(loop);
		Node tail = new Node(new Node(null));
		tail.next.next = tail.next;
		return Arrays.asList(null, "", "null", "1", 1, 1L, "?", new TreeMap<>(),
				new TreeMap<>(String.CASE_INSENSITIVE_ORDER), new BigDecimal("1.0"), new BigDecimal("1.00"), 0.0, -0.0,
				new Date(1), new Date(2), Timestamp.from(Instant.ofEpochSecond(0, 1)),
				Timestamp.from(Instant.ofEpochSecond(0, 2)), LocalDate.EPOCH, DayOfWeek.MONDAY, DayOfWeek.FRIDAY,
				new byte[] { -1 }, new byte[] { -2 }, new int[] { 1 }, new int[] { 2 }, Optional.empty(),
				Optional.of(1), List.of("a", "b"), List.of("b", "a"), List.of("ab", ""), List.of(List.of("a"), "b"),
				List.of(List.of("a", "b")), Map.of("a", 1, "b", 2), Map.of("a", 2, "b", 1),
				new LinkedHashSet<>(List.of(1, 2)), new LinkedHashSet<>(List.of(2, 1)),
				Collections.unmodifiableSet(new TreeSet<>(Set.of(1))),
				Collections.unmodifiableSet(new TreeSet<>(Set.of(2))),
				Collections.unmodifiableList(Arrays.asList(1, 2)), Collections.unmodifiableList(Arrays.asList(2, 1)),
				Collections.unmodifiableCollection(List.of(1, 2)), Collections.unmodifiableCollection(List.of(2, 1)),
				Collections.unmodifiableMap(Map.of(1, 1)), Collections.unmodifiableMap(Map.of(1, 2)),
				Collections.unmodifiableSet(EnumSet.of(DayOfWeek.MONDAY)),
				Collections.unmodifiableSet(EnumSet.of(DayOfWeek.FRIDAY)), new Node(null), new Node(new Node(null)),
				loop, tail);
	}

	@Test
	void onlyEqualValuesShouldHaveEqualDigests() {
		List<String> digests = distinctValues().stream().map(ValueDigest::of).toList();
		assertThat(digests).doesNotContainNull()
			.doesNotHaveDuplicates()
			.allMatch((digest) -> digest.length() == ValueDigest.LENGTH)
			.isEqualTo(distinctValues().stream().map(ValueDigest::of).toList());
	}

	@Test
	void orderOfAHashTableShouldNotCount() {
		Set<Integer> large = new HashSet<>(1024);
		large.addAll(List.of(1, 16));
		Set<Integer> small = new HashSet<>(List.of(1, 16));
		assertThat(List.copyOf(large)).isNotEqualTo(List.copyOf(small));
		assertThat(ValueDigest.of(large)).isNotNull().isEqualTo(ValueDigest.of(small));
	}

	@Test
	void largeOrUnknownValueShouldHaveNoDigest() {
		Node deep = Stream.iterate(new Node(null), Node::new).skip(100_000).findFirst().orElseThrow();
		Object shared = Stream.<Object>iterate("leaf", (part) -> List.of(part, part))
			.skip(60)
			.findFirst()
			.orElseThrow();
		assertThat(Stream
			.of(deep, shared, "x".repeat(100_001), new byte[10_000_000], new long[10_000_000],
					BigInteger.ONE.shiftLeft(100_000_000), new StringBuilder(), "\ud800", new Object(), String.class,
					new IllegalStateException(), new AtomicInteger())
			.map(ValueDigest::of)).containsOnlyNulls();
	}

	@Test
	void collectionOfTheApplicationShouldNotBeReadEvenBehindAView() {
		AtomicInteger calls = new AtomicInteger();
		List<Object> lazy = new AbstractList<>() {

			@Override
			public Object get(int index) {
				return calls.incrementAndGet();
			}

			@Override
			public int size() {
				return calls.incrementAndGet();
			}

		};
		assertThat(Stream.of(lazy, Collections.unmodifiableList(lazy)).map(ValueDigest::of)).containsOnlyNulls();
		assertThat(calls).hasValue(0);
	}

	private static final class Node {

		private Node next;

		Node(Node next) {
			this.next = next;
		}

		@Override
		public boolean equals(Object other) {
			throw new AssertionError("A digest calls no method");
		}

		@Override
		public int hashCode() {
			throw new AssertionError("A digest calls no method");
		}

	}

}
