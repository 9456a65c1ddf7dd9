package io.macula.gossip.etf;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * Guards against hash flooding through map keys and set elements that another node
 * supplies. Keys that cannot be sorted could be chosen to collide, so that each insertion
 * takes longer than the previous one.
 */
public final class Keys {

	/**
	 * Maximum number of keys that are accepted if they cannot be sorted.
	 */
	public static final int MOST_UNSORTED = 1000;

	private Keys() {
	}

	/**
	 * Return whether the given keys can be stored in a hash table efficiently. This is
	 * the case if there are at most {@value #MOST_UNSORTED}, or if all are of the same
	 * {@link Comparable} class, which lets the table sort colliding keys. It does not
	 * sort those that inherit the interface, such as {@code LocalDateTime}, so these must
	 * not {@linkplain #collide collide}.
	 * @param keys the keys
	 * @return whether the keys can be stored efficiently
	 */
	public static boolean areFew(Collection<?> keys) {
		if (keys.size() <= MOST_UNSORTED) {
			return true;
		}
		Object first = keys.iterator().next();
		return first instanceof Comparable
				&& keys.stream().allMatch((key) -> key != null && key.getClass() == first.getClass())
				&& (isSortable(first.getClass()) || !collide(keys));
	}

	/**
	 * Return whether a hash table sorts colliding keys of a class.
	 * @param type the class
	 * @return whether it implements {@link Comparable} itself
	 */
	public static boolean isSortable(Class<?> type) {
		return List.of(type.getInterfaces()).contains(Comparable.class);
	}

	/**
	 * Return whether more than {@value #MOST_UNSORTED} keys have the same hash code.
	 * @param keys the keys
	 * @return whether they collide
	 */
	public static boolean collide(Collection<?> keys) {
		int[] hashes = keys.stream().mapToInt(Objects::hashCode).sorted().toArray();
		return IntStream.range(MOST_UNSORTED, hashes.length)
			.anyMatch((index) -> hashes[index] == hashes[index - MOST_UNSORTED]);
	}

	/**
	 * Return whether {@link Term#toJava()} converts a map to a {@link Map}, without
	 * converting its values.
	 * @param map the map
	 * @return whether its keys allow that
	 */
	public static boolean arePlain(MapTerm map) {
		return map.toMap((value) -> null) != null;
	}

	/**
	 * Convert a map to a term, in iteration order and without hashing the new keys.
	 * @param map the map
	 * @param converter converts each key and value
	 * @return the term
	 * @throws IllegalArgumentException if two keys convert to the same term
	 */
	public static MapTerm toTerm(Map<?, ?> map, Function<@Nullable Object, Term> converter) {
		MapTerm.Builder builder = new MapTerm.Builder(map.size());
		for (Map.Entry<?, ?> entry : map.entrySet()) {
			Term key = converter.apply(entry.getKey());
			if (!builder.add(key, converter.apply(entry.getValue()))) {
				throw new IllegalArgumentException("Two map keys convert to the same term " + key.toString(100));
			}
		}
		return builder.build();
	}

}
