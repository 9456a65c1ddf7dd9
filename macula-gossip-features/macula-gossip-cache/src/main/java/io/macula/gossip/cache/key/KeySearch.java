package io.macula.gossip.cache.key;

import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

/**
 * Tests whether a key of a local cache is one that other instances have evicted. It
 * serves keys that cannot be rebuilt here, such as records, and holds many evictions so
 * that one scan finds them all. One thread at a time may add, while others test.
 */
public final class KeySearch {

	private final Map<KeyPattern, Mark> wanted = new ConcurrentHashMap<>();

	/**
	 * The scalars in the patterns. Nearly every key has one that is not among them, and
	 * so needs no description. An event waits for the scan.
	 */
	private final Set<Object> scalars = ConcurrentHashMap.newKeySet();

	/**
	 * The numbers of components that the patterns have for each record or data class.
	 */
	private final Map<String, Set<Integer>> sizes = new ConcurrentHashMap<>();

	private final Set<Class<?>> unrecognized = ConcurrentHashMap.newKeySet();

	/**
	 * The last record class that can be compared with the patterns. Most caches have only
	 * one, and the check is the same for all its keys.
	 */
	private volatile @Nullable Checked comparableRecord;

	/** Stands for all the changes. */
	private volatile Mark last = Mark.NONE;

	/**
	 * Add a changed key.
	 * @param position the position of its change, above 0 and those before
	 * @param digest that of the value which was put, if known
	 */
	public void add(KeyPattern pattern, long position, @Nullable String digest) {
		this.wanted.compute(normalize(pattern),
				(same, before) -> Objects.requireNonNullElse(before, Mark.NONE).then(position, Mark.NO_THREAD, digest));
		this.last = this.last.then(position, Mark.NO_THREAD, null);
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
		if (pattern.value() != null) {
			this.scalars.add(pattern.value());
		}
		if (normal.kind().equals(KeyPattern.RECORD)) {
			this.sizes.computeIfAbsent(pattern.text(), (name) -> ConcurrentHashMap.newKeySet())
				.add(normal.parts().size());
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

	/**
	 * Return the latest change that may match a key.
	 * @throws RuntimeException if the key cannot be read
	 */
	public Mark find(@Nullable Object key) {
		return switch (screen(key, 0)) {
			case NONE -> Mark.NONE;
			case POSSIBLE -> this.wanted.getOrDefault(describe(key), Mark.NONE);
			case ASSUMED -> this.last;
		};
	}

	/**
	 * Like {@link #find}, but a key that cannot be read matches every eviction.
	 */
	public Mark latest(Object key) {
		try {
			return (this.last != Mark.NONE) ? find(key) : Mark.NONE;
		}
		catch (RuntimeException ex) {
			return this.last;
		}
	}

	private Match screen(@Nullable Object key, int depth) {
		long position = this.last.position();
		Checked checked = this.comparableRecord;
		if (depth == 0 && key != null && checked != null && checked.type() == key.getClass()
				&& checked.position() == position) {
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
		if (depth == 0 && key != null && KeyPattern.RECORD.equals(kind)) {
			this.comparableRecord = new Checked(key.getClass(), position);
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

	/**
	 * A class that was compared with the patterns up to a position.
	 */
	private record Checked(Class<?> type, long position) {

	}

}
