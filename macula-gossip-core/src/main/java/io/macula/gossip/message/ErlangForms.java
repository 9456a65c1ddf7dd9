package io.macula.gossip.message;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Conversions for Erlang and Elixir conventions: Java names to {@code snake_case},
 * charlists to strings, and keyword lists to maps.
 */
public final class ErlangForms {

	private static final Pattern WORD_START = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])");

	private ErlangForms() {
	}

	public static String snakeCase(String name) {
		return WORD_START.matcher(name).replaceAll("_").toLowerCase(Locale.ROOT);
	}

	/**
	 * Return the text of a charlist, or {@code null} if the value is not a charlist.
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
	 * Return a keyword list as a map, or {@code null} if the value is not a keyword list.
	 * As in Elixir, the first value of a repeated key wins.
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
