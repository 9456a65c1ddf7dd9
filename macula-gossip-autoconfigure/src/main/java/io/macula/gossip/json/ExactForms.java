package io.macula.gossip.json;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Set;
import java.util.TimeZone;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.jspecify.annotations.Nullable;

/**
 * The rules that keep a number, time or enum constant unchanged on its way, and the
 * Jackson features that are reset for that. The {@code ExactValues} class of each Jackson
 * version applies them.
 */
public final class ExactForms {

	/** A double keeps any number of up to this many digits. */
	private static final int SAFE_DIGITS = 15;

	private static final int MAX_DIGITS = 17;

	/**
	 * The features that stay as the application has them. They only refuse a value, or
	 * add to it, or end a cycle, or the receiver's mapper has a matching one.
	 */
	private static final Pattern OWN_FEATURES = Pattern.compile("FAIL_ON_.*|READ_.*|USE_.*|ALWAYS_ALLOW_.*"
			+ "|ONE_BASED_MONTHS|NORMALIZE_DESERIALIZED_ZONE_ID|WRITE_DATES_WITH_ZONE_ID|WRAP_ROOT_VALUE"
			+ "|WRITE_ENUMS_USING_TO_STRING|WRITE_DATE_TIMESTAMPS_AS_NANOSECONDS|WRITE_SELF_REFERENCES_AS_NULL");

	/**
	 * The features whose default changes a value in some version of Jackson.
	 */
	private static final Set<String> DISABLED_FEATURES = Set.of("WRITE_DATES_AS_TIMESTAMPS",
			"WRITE_DURATIONS_AS_TIMESTAMPS", "WRITE_DATES_WITH_CONTEXT_TIME_ZONE", "ADJUST_DATES_TO_CONTEXT_TIME_ZONE");

	private ExactForms() {
	}

	/**
	 * Give features their known values. That includes those of a later Jackson, which get
	 * its default.
	 */
	public static <F extends Enum<F>> void reset(F[] features, Predicate<F> byDefault,
			BiConsumer<F, Boolean> configure) {
		for (F feature : features) {
			if (!OWN_FEATURES.matcher(feature.name()).matches()) {
				configure.accept(feature, byDefault.test(feature) && !DISABLED_FEATURES.contains(feature.name()));
			}
		}
	}

	/**
	 * Give an {@code Instant}'s pattern the mapper's zone, which no other time moves to.
	 */
	public static JsonFormat.Value inZone(JsonFormat.@Nullable Value format, TimeZone zone) {
		return JsonFormat.Value.empty().withTimeZone(zone).withOverrides(format);
	}

	/**
	 * Find an enum constant by its name or label, as Jackson 2 and 3 write them.
	 */
	public static @Nullable Object constant(Class<?> type, String text) {
		List<?> found = type.isEnum() ? Stream.of(type.getEnumConstants())
			.filter((each) -> ((Enum<?>) each).name().equals(text) || text.equals(each.toString()))
			.toList() : List.of();
		return (found.size() == 1) ? found.get(0) : null;
	}

	/**
	 * Read a number as a double, unless that loses digits. JDKs print some doubles
	 * differently.
	 */
	public static Number number(String text) {
		double rounded = Double.parseDouble(text);
		if (text.length() <= SAFE_DIGITS && Double.isFinite(rounded) && Math.abs(rounded) >= Double.MIN_NORMAL) {
			return rounded;
		}
		BigDecimal exact = new BigDecimal(text);
		if (Double.isFinite(rounded)
				&& (BigDecimal.valueOf(rounded).compareTo(exact) == 0 || isPrintOf(rounded, exact))) {
			return rounded;
		}
		return exact;
	}

	private static boolean isPrintOf(double value, BigDecimal printed) {
		return printed.precision() <= MAX_DIGITS
				&& new BigDecimal(value).round(new MathContext(printed.precision(), RoundingMode.HALF_EVEN))
					.compareTo(printed) == 0;
	}

	/**
	 * Give a time the mapper's region if that leaves its offset as it is.
	 */
	public static @Nullable Object inRegion(@Nullable Object value, TimeZone zone) {
		if (value instanceof ZonedDateTime time && time.getZone() instanceof ZoneOffset) {
			ZonedDateTime regional = time.withZoneSameInstant(zone.toZoneId());
			return regional.getOffset().equals(time.getOffset()) ? regional : time;
		}
		return value;
	}

}
