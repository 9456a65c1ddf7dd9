package io.macula.gossip.contract.value;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.event.ClusterEvent;

/**
 * Sample values that contain the JDK's value types.
 */
public final class JdkValues {

	private JdkValues() {
	}

	static void addTo(List<Sample> samples) {
		samples.add(Sample.of(new BigNumbers(new BigDecimal("12345678901234567890.10"), BigInteger.TEN.pow(30))));
		samples.add(Sample.of(new NotFinite(Double.NaN, Double.POSITIVE_INFINITY)));
		samples.add(Sample.of(new Identifiers(new UUID(1, 2), URI.create("urn:order:1"))));
		samples.add(Sample.of(new Regional(Locale.CANADA_FRENCH, Currency.getInstance("EUR"))));
		samples.add(Sample.of(new Enums(DayOfWeek.MONDAY, TimeUnit.DAYS)));
		samples.add(Sample.of(new InstantValue(Instant.parse("2026-03-01T00:30:00.123456789Z"))));
		samples.add(Sample
			.of(new LocalTimes(LocalDate.of(2026, 3, 1), LocalTime.MAX, LocalDateTime.of(2026, 3, 1, 0, 30))));
		samples.add(Sample.of(new Offset(OffsetDateTime.parse("2026-03-01T00:30+02:00"))));
		samples.add(Sample.of(new OffsetTimeValue(OffsetTime.parse("00:30+02:00"))));
		samples.add(Sample.of(new ZonedOffset(ZonedDateTime.parse("2026-03-01T00:30+02:00"))));
		samples.add(new Sample(new ZonedRegion(ZonedDateTime.parse("2026-03-01T00:30+02:00[Europe/Athens]")),
				new ZonedRegion(ZonedDateTime.parse("2026-03-01T00:30+02:00")),
				"It keeps its offset and loses its region"));
		samples.add(Sample.of(new Amounts(Duration.ofNanos(1_000_000_001), Period.of(1, 2, 3))));
		samples.add(Sample.of(new PartialDates(Year.of(2026), YearMonth.of(2026, 3), MonthDay.of(3, 1))));
		samples.add(Sample.of(new Zone(ZoneId.of("Europe/Athens"))));
		samples.add(Sample.of(new LegacyDate(new Date(1_700_000_000_123L))));
		samples.add(Sample.of(new SqlTimestamp(Timestamp.valueOf("2026-03-01 00:30:00.123456789"))));
	}

	@ClusterEvent("BigNumbers")
	public record BigNumbers(BigDecimal price, BigInteger count) {
	}

	@ClusterEvent("NotFinite")
	public record NotFinite(double unknown, double limit) {
	}

	@ClusterEvent("Identifiers")
	public record Identifiers(UUID id, URI link) {
	}

	@ClusterEvent("Regional")
	public record Regional(Locale locale, Currency currency) {
	}

	@ClusterEvent("Enums")
	public record Enums(DayOfWeek day, TimeUnit unit) {
	}

	@ClusterEvent("InstantValue")
	public record InstantValue(Instant at) {
	}

	@ClusterEvent("LocalTimes")
	public record LocalTimes(LocalDate date, LocalTime time, LocalDateTime both) {
	}

	@ClusterEvent("Offset")
	public record Offset(OffsetDateTime at) {
	}

	@ClusterEvent("OffsetTimeValue")
	public record OffsetTimeValue(OffsetTime at) {
	}

	@ClusterEvent("ZonedOffset")
	public record ZonedOffset(ZonedDateTime at) {
	}

	@ClusterEvent("ZonedRegion")
	public record ZonedRegion(ZonedDateTime at) {
	}

	@ClusterEvent("Amounts")
	public record Amounts(Duration duration, Period period) {
	}

	@ClusterEvent("PartialDates")
	public record PartialDates(Year year, YearMonth month, MonthDay day) {
	}

	@ClusterEvent("Zone")
	public record Zone(ZoneId zone) {
	}

	@ClusterEvent("LegacyDate")
	public record LegacyDate(Date at) {
	}

	@ClusterEvent("SqlTimestamp")
	public record SqlTimestamp(Timestamp at) {
	}

}
