package io.macula.gossip.contract.value;

import java.math.BigDecimal;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * Sample values that a setting of the mapper could change.
 */
final class SensitiveValues {

	private static final Instant TIME = Instant.parse("2026-03-01T00:30:00.123Z");

	private SensitiveValues() {
	}

	static List<Object> all() {
		List<Sample> samples = new ArrayList<>();
		JdkValues.addTo(samples);
		EnumValues.addTo(samples);
		List<Object> values = new ArrayList<>();
		samples.stream().filter((sample) -> sample.changed() == null).map(Sample::value).forEach(values::add);
		Map<String, Integer> unsorted = new LinkedHashMap<>(Map.of("b", 1));
		unsorted.put("a", 2);
		values.addAll(List.of(new SqlDay(java.sql.Date.valueOf("2026-03-01"), Time.valueOf("00:30:00")),
				new MillisTimestamp(Timestamp.from(TIME)), new DateKeys(Map.of(Date.from(TIME), 1)),
				new Dates(List.of(Date.from(TIME), new Date(-1))),
				new CalendarValue(new Calendar.Builder().setInstant(TIME.toEpochMilli()).build()),
				new Timeout(Duration.ofSeconds(90)), new MillisInstant(TIME),
				new TimeKeys(Map.of(TIME.plusNanos(1), 1), Map.of(LocalDate.of(2026, 3, 1), 1)),
				new DayPattern(java.sql.Date.valueOf("2026-03-01")),
				new Empties(List.of(), Map.of(), new int[0], "", Optional.empty(), 0),
				new Singles(List.of(List.of("a", "b")), new int[] { 1 }, new char[] { 'a' }, Month.MAY),
				new NullEntries(Collections.singletonMap("a", null), Collections.singletonList(null)),
				new Ordered(unsorted, List.of("b", "a")), new Decimal(new BigDecimal("1E+3")), Initialized.cleared()));
		return values;
	}

	static InstantPattern instantWithAPattern() {
		return new InstantPattern(TIME);
	}

	record SqlDay(java.sql.Date day, Time time) {
	}

	record MillisTimestamp(Timestamp at) {
	}

	record DateKeys(Map<Date, Integer> counts) {
	}

	record Dates(List<Date> dates) {
	}

	record CalendarValue(Calendar at) {
	}

	record Timeout(Duration duration) {
	}

	record MillisInstant(Instant at) {
	}

	record TimeKeys(Map<Instant, Integer> times, Map<LocalDate, Integer> days) {
	}

	record DayPattern(@JsonFormat(pattern = "yyyy-MM-dd", timezone = "America/New_York") java.sql.Date day) {
	}

	record InstantPattern(@JsonFormat(pattern = "yyyy-MM-dd'T'HH:mm:ss.SSSXXX") Instant at) {
	}

	record Empties(List<String> list, Map<String, String> map, int[] array, String text, Optional<String> optional,
			Integer zero) {
	}

	record Singles(List<List<String>> rows, int[] numbers, char[] letters, Month month) {
	}

	record NullEntries(Map<String, String> map, List<String> list) {
	}

	record Ordered(Map<String, Integer> map, List<String> keys) {

		Ordered {
			keys = List.copyOf(map.keySet());
		}

	}

	record Decimal(BigDecimal amount) {
	}

	static class Initialized {

		public String status = "new";

		public int retries = 3;

		public List<String> tags = List.of("a");

		static Initialized cleared() {
			Initialized value = new Initialized();
			value.status = null;
			value.retries = 0;
			value.tags = List.of();
			return value;
		}

	}

	/**
	 * Only a mapper that omits nulls can send this class.
	 */
	public static class RefusesNull {

		private String name;

		public String getName() {
			return this.name;
		}

		public void setName(String name) {
			this.name = name.strip();
		}

	}

	static class Root {

		public Root root = this;

	}

	static class AnnotatedInclusion {

		@JsonInclude(JsonInclude.Include.NON_NULL)
		public String status = "new";

	}

}
