package io.macula.gossip.message;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The forms that Erlang and Elixir give to names, text and options.
 */
public final class ErlangForms {

	private static final Pattern WORD_START = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])");

	private ErlangForms() {
	}

	public static String snakeCase(String name) {
		return WORD_START.matcher(name).replaceAll("_").toLowerCase(Locale.ROOT);
	}

	/**
	 * Return the text of a charlist, or {@code null} if the value is none.
	 */
	public static @Nullable String charlist(@Nullable Object value) {
		if (!(value instanceof List<?> list)) {
			return null;
		}
		StringBuilder text = new StringBuilder();
		for (Object element : list) {
			long code = (element instanceof Integer || element instanceof Long) ? ((Number) element).longValue() : -1;
			if (code < 0 || code > Character.MAX_CODE_POINT) {
				return null;
			}
			text.appendCodePoint((int) code);
		}
		return text.toString();
	}

	/**
	 * Return a keyword list as a map, or {@code null} if the value is none. As in Elixir,
	 * the first value of a key counts.
	 */
	public static @Nullable Map<String, @Nullable Object> keywords(@Nullable Object value) {
		if (!(value instanceof List<?> list)) {
			return null;
		}
		Map<String, @Nullable Object> map = new LinkedHashMap<>();
		for (Object element : list) {
			if (!(element instanceof List<?> pair && pair.size() == 2 && pair.get(0) instanceof String key)) {
				return null;
			}
			if (!map.containsKey(key)) {
				map.put(key, pair.get(1));
			}
		}
		return map;
	}

}
