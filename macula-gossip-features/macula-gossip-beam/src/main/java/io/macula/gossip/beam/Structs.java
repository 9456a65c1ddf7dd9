package io.macula.gossip.beam;

import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.MapTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * The structs of Elixir's standard library and of Decimal that stand for a single value.
 */
final class Structs {

	static final AtomTerm NIL = AtomTerm.of("nil");

	static final AtomTerm STRUCT = AtomTerm.of("__struct__");

	/**
	 * About 1,000 digits, the most that Jackson reads.
	 */
	static final int MAX_BITS = 3300;

	private Structs() {
	}

	static Term of(String module, Map<String, ?> fields) {
		Map<Term, Term> entries = new LinkedHashMap<>(Map.<Term, Term>of(STRUCT, AtomTerm.of("Elixir." + module)));
		fields.forEach((name, value) -> entries.put(AtomTerm.of(name), Term.of(value)));
		return MapTerm.of(entries);
	}

	static Term of(BigDecimal number) {
		return of("Decimal", Map.<String, Object>of("sign", (number.signum() < 0) ? -1 : 1, "coef",
				number.unscaledValue().abs(), "exp", -number.scale()));
	}

	/**
	 * Return the module without {@code Elixir.}, or an empty string if it is no struct.
	 */
	static String moduleOf(Term term) {
		return (term instanceof MapTerm map && map.get(STRUCT) instanceof AtomTerm module
				&& module.name().startsWith("Elixir.")) ? module.name().substring("Elixir.".length()) : "";
	}

	static Term field(MapTerm struct, String name) {
		return Objects.requireNonNullElse(struct.get(AtomTerm.of(name)), NIL);
	}

	/**
	 * Return the Java value of a struct, or {@code null} if it has none. Such a struct is
	 * read field by field.
	 */
	static @Nullable Object valueOf(MapTerm struct) {
		try {
			return switch (moduleOf(struct)) {
				case "Decimal" -> decimal(struct);
				case "Date" -> date(struct);
				case "Time" -> time(struct);
				case "NaiveDateTime" -> date(struct).atTime(time(struct));
				case "DateTime" -> date(struct).atTime(time(struct))
					.atOffset(ZoneOffset.ofTotalSeconds(integer(struct, "utc_offset") + integer(struct, "std_offset")));
				case "Duration" -> duration(struct);
				case "URI" -> uri(struct);
				default -> null;
			};
		}
		catch (RuntimeException ex) {
			// It may be in a field that nobody reads
			return null;
		}
	}

	private static Object decimal(MapTerm struct) {
		int sign = integer(struct, "sign");
		if (field(struct, "coef") instanceof IntegerTerm digits) {
			Assert.isTrue(digits.bigIntegerValue().bitLength() <= MAX_BITS, "Too many digits");
			BigDecimal size = new BigDecimal(digits.bigIntegerValue(), Math.negateExact(integer(struct, "exp")));
			return (sign < 0) ? size.negate() : size;
		}
		return field(struct, "coef").equals(AtomTerm.of("inf")) ? sign * Double.POSITIVE_INFINITY : Double.NaN;
	}

	private static LocalDate date(MapTerm struct) {
		return LocalDate.of(integer(struct, "year"), integer(struct, "month"), integer(struct, "day"));
	}

	private static LocalTime time(MapTerm struct) {
		return LocalTime.of(integer(struct, "hour"), integer(struct, "minute"), integer(struct, "second"),
				Math.toIntExact(nanos(struct)));
	}

	private static long nanos(MapTerm struct) {
		return (field(struct, "microsecond") instanceof TupleTerm fraction) ? 1000L * integer(fraction.get(0)) : 0;
	}

	private static @Nullable Object duration(MapTerm struct) {
		Period period = Period.of(integer(struct, "year"), integer(struct, "month"), integer(struct, "day"))
			.plusDays(7L * integer(struct, "week"));
		Duration time = Duration.ofHours(integer(struct, "hour"))
			.plusMinutes(integer(struct, "minute"))
			.plusSeconds(integer(struct, "second"))
			.plusNanos(nanos(struct));
		if (period.toTotalMonths() == 0) {
			return time.plusDays(period.getDays());
		}
		return time.isZero() ? period : null;
	}

	private static URI uri(MapTerm struct) {
		String scheme = part(struct, "", "scheme", ":");
		String host = part(struct, "", "host", "");
		String port = part(struct, ":", "port", "");
		boolean usualPort = (scheme + port).matches("(http|ws)::80|(https|wss)::443|ftp::21");
		String authority = host.isEmpty() ? "" : "//" + part(struct, "", "userinfo", "@")
				+ (host.contains(":") ? "[" + host + "]" : host) + (usualPort ? "" : port);
		return URI.create(scheme + authority + part(struct, "", "path", "") + part(struct, "?", "query", "")
				+ part(struct, "#", "fragment", ""));
	}

	private static String part(MapTerm struct, String prefix, String name, String suffix) {
		Object value = field(struct, name).toJava();
		Assert.isTrue(value == null || value instanceof String || value instanceof Long,
				() -> "The " + name + " of a URI must be a string or a small integer");
		return (value != null) ? prefix + value + suffix : "";
	}

	private static int integer(MapTerm struct, String name) {
		return integer(field(struct, name));
	}

	private static int integer(Term term) {
		if (term instanceof IntegerTerm number && number.isLong()) {
			return Math.toIntExact(number.longValue());
		}
		throw new IllegalArgumentException("Not an integer");
	}

}
