package io.macula.gossip.etf;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Keys}.
 */
class KeysTests {

	@Test
	void keysThatAHashTableSortsShouldBeAcceptedEvenIfTheyCollide() {
		List<Long> keys = LongStream.range(0, 3000).map((number) -> number << 32 | number).boxed().toList();
		assertThat(keys).extracting(Object::hashCode).containsOnly(0);
		assertThat(Keys.areFew(keys)).isTrue();
	}

	@Test
	void keysThatOnlyInheritComparableShouldBeAcceptedUnlessTheyCollide() {
		assertThat(Keys.areFew(times((date) -> LocalTime.NOON))).isTrue();
		List<LocalDateTime> colliding = times((date) -> LocalTime.ofNanoOfDay(date.hashCode()));
		assertThat(colliding).extracting(Object::hashCode).containsOnly(0);
		assertThat(Keys.areFew(colliding)).isFalse();
	}

	private static List<LocalDateTime> times(Function<LocalDate, LocalTime> time) {
		return Stream.iterate(LocalDate.EPOCH, (date) -> date.plusDays(1))
			.limit(3000)
			.map((date) -> date.atTime(time.apply(date)))
			.toList();
	}

}
