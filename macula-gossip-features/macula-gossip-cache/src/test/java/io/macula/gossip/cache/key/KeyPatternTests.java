package io.macula.gossip.cache.key;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.cache.eviction.EvictionQueues;
import io.macula.gossip.cache.marks.ChangeLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.interceptor.SimpleKey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link KeyPattern}.
 */
class KeyPatternTests {

	private static final List<Object> KEYS = List.of("1", "", 1, 1L, (short) 1, 1.0, 'c', true, new BigDecimal("1.0"),
			new BigDecimal("1.00"), new UUID(1, 2), LocalDate.EPOCH, DayOfWeek.MONDAY, DayOfWeek.FRIDAY,
			new Price("a", DayOfWeek.MONDAY), new Price("a", null), new Price("b", DayOfWeek.MONDAY), SimpleKey.EMPTY,
			new SimpleKey("a", 1), new SimpleKey("a", 1L), new SimpleKey("a", null),
			new SimpleKey("a", DayOfWeek.MONDAY), new SimpleKey("a", 1, 2), new SimpleKey(new Price("a", null), 1),
			List.of("a", 1));

	@ParameterizedTest
	@FieldSource("KEYS")
	void whenAKeyIsEvictedShouldRemoveOnlyItsEntry(Object key) throws InterruptedException {
		ConcurrentMapCache cache = new ConcurrentMapCache("prices");
		KEYS.forEach((other) -> cache.put(other, "value"));
		EvictionQueues queues = new EvictionQueues(new Statistics(), new ChangeLog());
		queues.add(List.of(cache), KeyPattern.encode(key), null);
		queues.awaitIdle(System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
		queues.close();
		assertThat(cache.getNativeCache()).hasSize(KEYS.size() - 1).doesNotContainKey(key);
	}

	@Test
	void whenAKeyCannotBeEncodedShouldRejectIt() {
		for (Object key : List.of(new Object(), new SimpleKey("a", new int[0]), new CaseInsensitive("a"),
				"x".repeat(100_000))) {
			assertThatIllegalArgumentException().isThrownBy(() -> KeyPattern.encode(key));
		}
	}

	@Test
	void whenEncodedKeyIsTruncatedShouldRejectIt() {
		byte[] key = KeyPattern.encode(new SimpleKey("a", 1));
		for (int length = 0; length < key.length; length++) {
			byte[] part = Arrays.copyOf(key, length);
			assertThatIllegalArgumentException().isThrownBy(() -> KeyPattern.decode(part));
		}
	}

	private record Price(String symbol, DayOfWeek day) {
	}

	private record CaseInsensitive(String name) {

		@Override
		public boolean equals(Object other) {
			return other instanceof CaseInsensitive key && key.name.equalsIgnoreCase(this.name);
		}

		@Override
		public int hashCode() {
			return this.name.length();
		}

	}

}
