package io.macula.gossip.json;

import java.io.IOException;
import java.sql.Timestamp;
import java.text.DateFormat;
import java.text.ParseException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Calendar;
import java.util.Date;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the JSON form in which a {@link Date} or {@link Calendar} arrives equal, for
 * both versions of Jackson. If the application sets a {@code date-format}, that form is
 * epoch milliseconds, because a pattern such as {@code SSS'Z'} would read ISO text in its
 * own zone. Types of {@code java.sql} are compared by name, because that module is
 * optional.
 */
public final class DateForms {

	private static final String SQL_DATE = "java.sql.Date";

	private static final String TIMESTAMP = "java.sql.Timestamp";

	private static final int NANOS_PER_MILLI = 1_000_000;

	private static final long PROBE = 1_700_000_000_123L;

	private static final DateTimeFormatter NANOS = DateTimeFormatter
		.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSS", Locale.ROOT)
		.withZone(ZoneOffset.UTC);

	/**
	 * Jackson's own format reads this offset, and the usual patterns do not match it.
	 */
	private static final String UTC = "+00";

	/**
	 * No pattern matches this offset, so {@link IsoReadingFormat} reads the text as ISO.
	 */
	private static final String UTC_WITH_SECONDS = "+00:00:00";

	private static final Pattern NANO_TEXT = Pattern.compile("[-\\d]+T[:\\d]+\\.\\d{9}\\+00(:00:00)?");

	private DateForms() {
	}

	public static boolean isSql(Class<?> type) {
		return type.getName().equals(SQL_DATE) || type.getName().equals(TIMESTAMP);
	}

	/**
	 * Return whether an annotation chooses the form.
	 */
	public static boolean isChosen(JsonFormat.@Nullable Value format) {
		return format != null && (format.hasPattern() || format.hasShape());
	}

	/**
	 * Return whether the application reads epoch milliseconds, which a deserializer of
	 * its own may not.
	 */
	public static boolean readsMillis(JacksonFunction<String, @Nullable Object> read) {
		try {
			Object value = read.apply(Long.toString(PROBE));
			return value != null && date(value).getTime() == PROBE;
		}
		catch (IOException | RuntimeException ex) {
			return false;
		}
	}

	public static Date date(Object value) {
		return (value instanceof Calendar calendar) ? calendar.getTime() : (Date) value;
	}

	/**
	 * Return whether a date is more precise than milliseconds.
	 */
	public static boolean hasNanos(Date date) {
		return date.getClass().getName().equals(TIMESTAMP) && date.toInstant().getNano() % NANOS_PER_MILLI != 0;
	}

	/**
	 * Return text that Jackson's own format reads to the millisecond.
	 */
	public static String text(Date date) {
		return localText(date) + UTC;
	}

	/**
	 * Return text that the application's format reads to the millisecond.
	 * @throws IllegalArgumentException if there is none
	 */
	public static String text(Date date, DateFormat shared) {
		DateFormat format = (DateFormat) shared.clone();
		String local = localText(date);
		return Stream.of(format.format(date), local + UTC, local + UTC_WITH_SECONDS)
			.skip(hasNanos(date) ? 1 : 0)
			.filter((text) -> new Date(date.getTime()).equals(parse(text, format)))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException(
					"The mapper's date format %s cannot carry a %s exactly. Send an Instant instead."
						.formatted(shared.getClass().getName(), date.getClass().getName())));
	}

	private static String localText(Date date) {
		return NANOS.format(hasNanos(date) ? date.toInstant() : Instant.ofEpochMilli(date.getTime()));
	}

	private static @Nullable Date parse(String text, DateFormat format) {
		try {
			return format.parse(text);
		}
		catch (ParseException ex) {
			return null;
		}
	}

	/**
	 * Read the text of a {@code Timestamp}, whose nanoseconds Jackson would drop.
	 * @return the value, or {@code null} if Jackson should read it
	 */
	public static @Nullable Object readSql(Class<?> type, String text) {
		try {
			return (type.getName().equals(TIMESTAMP) && NANO_TEXT.matcher(text).matches())
					? Timestamp.from(OffsetDateTime.parse(text).toInstant()) : null;
		}
		catch (DateTimeParseException ex) {
			return null;
		}
	}

}
