package io.macula.gossip.cache.key;

import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * Tests whether a key of a local cache is one that other instances have evicted. It
 * serves keys that cannot be rebuilt here, such as records, and holds many evictions so
 * that one scan finds them all. Not thread-safe.
 */
public final class KeySearch {

	private final Set<KeyPattern> wanted = new HashSet<>();

	/**
	 * The scalars in the patterns. Nearly every key has one that is not among them, and
	 * so needs no description. An event waits for the scan.
	 */
	private final Set<@Nullable Object> scalars = new HashSet<>();

	/**
	 * The numbers of components that the patterns have for each record or data class.
	 */
	private final Map<String, Set<Integer>> sizes = new HashMap<>();

	private final Set<Class<?>> unrecognized = new HashSet<>();

	/**
	 * The last record class that can be compared with the patterns. Most caches have only
	 * one, and the check is the same for all its keys.
	 */
	private @Nullable Class<?> comparableRecord;

	public void add(KeyPattern pattern) {
		this.comparableRecord = null;
		this.wanted.add(normalize(pattern));
	}

	/**
	 * Return the classes whose keys have matched only by their name.
	 */
	public Set<Class<?>> unrecognized() {
		return this.unrecognized;
	}

	public boolean isEmpty() {
		return this.wanted.isEmpty();
	}

	private KeyPattern normalize(KeyPattern pattern) {
		KeyPattern normal = of(pattern.kind(), pattern.text(), pattern.parts().stream().map(this::normalize).toList());
		this.scalars.add(pattern.value());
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

	public boolean matches(@Nullable Object key) {
		Match match = screen(key, 0);
		return match == Match.ASSUMED || (match == Match.POSSIBLE && this.wanted.contains(describe(key)));
	}

	private Match screen(@Nullable Object key, int depth) {
		if (depth == 0 && key != null && key.getClass() == this.comparableRecord) {
			return screenAll(KeyComponents.of(key), depth);
		}
		if (KeyPattern.isScalar(key)) {
			// A Date also matches its subclasses, which have no value in a pattern
			return (key instanceof Date || this.scalars.contains(key)) ? Match.POSSIBLE : Match.NONE;
		}
		String kind = (depth <= KeyPattern.MAX_DEPTH) ? KeyPattern.kindOf(key) : null;
		List<?> components = (kind != null) ? KeyComponents.of(key) : List.of();
		// Without a hint, a native image does not recognize a data class
		boolean named = kind == null || KeyComponents.isNamed(key);
		Set<Integer> sizes = (key != null && named) ? this.sizes.get(key.getClass().getSimpleName()) : null;
		if (sizes != null && (kind == null || sizes.size() > 1 || !sizes.contains(components.size()))) {
			if (kind == null && key != null) {
				this.unrecognized.add(key.getClass());
			}
			return Match.ASSUMED;
		}
		if (key != null && KeyPattern.RECORD.equals(kind)) {
			this.comparableRecord = key.getClass();
		}
		return (kind != null) ? screenAll(components, depth) : Match.NONE;
	}

	private Match screenAll(List<?> components, int depth) {
		Match match = Match.POSSIBLE;
		for (Object component : components) {
			Match part = screen(component, depth + 1);
			if (part == Match.ASSUMED) {
				return part;
			}
			match = (part == Match.NONE) ? part : match;
		}
		return match;
	}

	private static KeyPattern describe(@Nullable Object key) {
		return of(Objects.requireNonNullElse(KeyPattern.kindOf(key), ""), KeyPattern.textOf(key),
				KeyComponents.of(key).stream().map(KeySearch::describe).toList());
	}

	private enum Match {

		/**
		 * The key differs from all those wanted.
		 */
		NONE,

		/**
		 * Only the key's description can tell.
		 */
		POSSIBLE,

		/**
		 * The key may be wanted although it cannot be compared: it contains another
		 * version of a wanted type, or one with its own {@code equals}.
		 */
		ASSUMED

	}

}
