package io.macula.gossip.json;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.TimeZone;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The rules that {@code ExactValues} and {@code Jackson2ExactValues} share.
 */
final class ExactForms {

	/** A double keeps any number of up to this many digits. */
	private static final int SAFE_DIGITS = 15;

	private static final int MAX_DIGITS = 17;

	private ExactForms() {
	}

	/**
	 * Omit no empty or default value. A null stays omitted, because a setter may refuse
	 * it.
	 */
	static JsonInclude.Value keepingEmpty(JsonInclude.Value inclusion) {
		return inclusion.withValueInclusion(keepingEmpty(inclusion.getValueInclusion()))
			.withContentInclusion(keepingEmpty(inclusion.getContentInclusion()));
	}

	private static JsonInclude.Include keepingEmpty(JsonInclude.Include include) {
		return (include != JsonInclude.Include.ALWAYS && include != JsonInclude.Include.USE_DEFAULTS)
				? JsonInclude.Include.NON_NULL : include;
	}

	/**
	 * Find an enum constant by its name or label, as Jackson 2 and 3 write them.
	 */
	static @Nullable Object constant(Class<?> type, String text) {
		List<?> found = type.isEnum() ? Stream.of(type.getEnumConstants())
			.filter((each) -> ((Enum<?>) each).name().equals(text) || text.equals(each.toString()))
			.toList() : List.of();
		return (found.size() == 1) ? found.get(0) : null;
	}

	/**
	 * Read a number as a double, unless that loses digits. JDKs print some doubles
	 * differently.
	 */
	static Number number(String text) {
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
	static @Nullable Object inRegion(@Nullable Object value, TimeZone zone) {
		if (value instanceof ZonedDateTime time && time.getZone() instanceof ZoneOffset) {
			ZonedDateTime regional = time.withZoneSameInstant(zone.toZoneId());
			return regional.getOffset().equals(time.getOffset()) ? regional : time;
		}
		return value;
	}

}
