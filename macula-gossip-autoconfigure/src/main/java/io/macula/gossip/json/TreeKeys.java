package io.macula.gossip.json;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Carries the map keys of one tree that are not text, such as atoms and numbers, through
 * Jackson, which allows only text. Each gets a placeholder name, which is replaced
 * afterwards. Not thread-safe.
 */
public final class TreeKeys {

	/**
	 * An unpaired surrogate, with which no valid text begins.
	 */
	private static final String MARK = String.valueOf(Character.MIN_LOW_SURROGATE);

	private final List<Object> keys = new ArrayList<>();

	/**
	 * Return a name that stands for a key.
	 */
	public String nameOf(Object key) {
		this.keys.add(key);
		return MARK + (this.keys.size() - 1);
	}

	/**
	 * Return a tree with those names replaced by their keys.
	 */
	public @Nullable Object restore(@Nullable Object tree) {
		if (tree instanceof List<?> list) {
			List<@Nullable Object> restored = new ArrayList<>(list.size());
			list.forEach((element) -> restored.add(restore(element)));
			return restored;
		}
		if (tree instanceof Map<?, ?> map) {
			Map<Object, @Nullable Object> restored = new LinkedHashMap<>();
			map.forEach((name, value) -> restored.put(keyOf(String.valueOf(name)), restore(value)));
			return restored;
		}
		return tree;
	}

	private Object keyOf(String name) {
		return name.startsWith(MARK) ? this.keys.get(Integer.parseInt(name.substring(1))) : name;
	}

}
