package io.macula.gossip.cache;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * Tests whether a key of a local cache is one that other instances have evicted. It
 * serves keys that cannot be rebuilt here, such as records, and holds many evictions so
 * that one scan finds them all. Not thread-safe.
 */
final class KeySearch {

	private final Set<KeyPattern> wanted = new HashSet<>();

	/**
	 * The numbers of components that the patterns have for each record or data class.
	 */
	private final Map<String, Set<Integer>> sizes = new HashMap<>();

	private final Set<Class<?>> unrecognized = new HashSet<>();

	void add(KeyPattern pattern) {
		this.wanted.add(normalize(pattern));
	}

	/**
	 * Return the classes whose keys have matched only by their name.
	 */
	Set<Class<?>> unrecognized() {
		return this.unrecognized;
	}

	boolean isEmpty() {
		return this.wanted.isEmpty();
	}

	private KeyPattern normalize(KeyPattern pattern) {
		KeyPattern normal = of(pattern.kind(), pattern.text(), pattern.parts().stream().map(this::normalize).toList());
		if (normal.kind().equals(KeyPattern.RECORD)) {
			this.sizes.computeIfAbsent(pattern.text(), (name) -> new HashSet<>()).add(normal.parts().size());
		}
		return normal;
	}

	private static KeyPattern of(String kind, String text, List<KeyPattern> parts) {
		String normal = switch (kind) {
			case "Date" -> "date";
			case KeyPattern.DATA_CLASS -> KeyPattern.RECORD;
			default -> kind;
		};
		// Another version may have renamed the class, and evicting too much is safe
		String unnamed = switch (normal) {
			case KeyPattern.RECORD -> "";
			case "enum" -> text.substring(text.indexOf('.') + 1);
			default -> text;
		};
		return new KeyPattern(normal, unnamed, null, parts);
	}

	boolean matches(@Nullable Object key) {
		KeyPattern described = describe(key, 0);
		return described == null || this.wanted.contains(described);
	}

	/**
	 * Describe a key of the cache.
	 * @return {@code null} if it may be one of those wanted although it cannot be
	 * compared: it contains another version of a wanted type, or one with its own
	 * {@code equals}
	 */
	private @Nullable KeyPattern describe(@Nullable Object key, int depth) {
		String kind = (depth <= KeyPattern.MAX_DEPTH) ? KeyPattern.kindOf(key) : null;
		String text = KeyPattern.textOf(key);
		List<?> components = (kind != null) ? KeyComponents.of(key) : List.of();
		// Without a hint, a native image does not recognize a data class
		boolean named = kind == null || KeyComponents.isNamed(key);
		Set<Integer> sizes = (key != null && named) ? this.sizes.get(key.getClass().getSimpleName()) : null;
		if (sizes != null && (kind == null || sizes.size() > 1 || !sizes.contains(components.size()))) {
			if (kind == null && key != null) {
				this.unrecognized.add(key.getClass());
			}
			return null;
		}
		List<KeyPattern> parts = new ArrayList<>(components.size());
		for (Object component : components) {
			KeyPattern part = describe(component, depth + 1);
			if (part == null) {
				return null;
			}
			parts.add(part);
		}
		return of((kind != null) ? kind : "", text, parts);
	}

}
