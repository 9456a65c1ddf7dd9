package io.macula.gossip.etf;

import java.util.Collection;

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
	 * {@link Comparable} class, which lets the table sort colliding keys.
	 * @param keys the keys
	 * @return whether the keys can be stored efficiently
	 */
	public static boolean areFew(Collection<?> keys) {
		if (keys.size() <= MOST_UNSORTED) {
			return true;
		}
		Object first = keys.iterator().next();
		return first instanceof Comparable
				&& keys.stream().allMatch((key) -> key != null && key.getClass() == first.getClass());
	}

}
