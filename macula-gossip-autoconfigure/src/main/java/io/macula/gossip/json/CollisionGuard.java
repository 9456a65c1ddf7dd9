package io.macula.gossip.json;

import java.util.AbstractSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;

import io.macula.gossip.etf.Keys;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a received set or map in which many {@link Keys} have the same hash code,
 * because filling it would take quadratic time. The check runs while Jackson reads,
 * because the hash codes are those of the declared type. Not thread-safe.
 */
public final class CollisionGuard {

	private final Map<Integer, Integer> counts = new HashMap<>();

	private final Set<String> names = new HashSet<>();

	private @Nullable Class<?> sortable;

	/**
	 * Return whether keys of a declared type may be unsortable.
	 */
	public static boolean isNeeded(Class<?> key) {
		return !key.isEnum() && !Keys.isSortable(key);
	}

	/**
	 * Return whether a collection is a set of the JDK that hashes its members.
	 */
	public static boolean isHashed(Class<?> collection) {
		return Set.class.isAssignableFrom(collection) && !SortedSet.class.isAssignableFrom(collection)
				&& collection.getName().startsWith("java.util.");
	}

	/**
	 * Return a view through which to fill a set.
	 */
	@SuppressWarnings("unchecked")
	public static Object around(Object set) {
		return new GuardedSet((Collection<@Nullable Object>) set);
	}

	/**
	 * Count a map's key, unless its name was in an earlier map.
	 */
	public void read(String name, @Nullable Object key) {
		if (this.names.add(name)) {
			added(key, this.names.size());
		}
	}

	private void added(@Nullable Object key, int size) {
		if (size == 1 && key != null && Keys.isSortable(key.getClass())) {
			this.sortable = key.getClass();
		}
		if (size > Keys.MOST_UNSORTED && (key == null || key.getClass() != this.sortable)
				&& this.counts.merge(Objects.hashCode(key), 1, Integer::sum) > Keys.MOST_UNSORTED) {
			throw new IllegalArgumentException(
					"A map or set has more than %d keys with the same hash code".formatted(Keys.MOST_UNSORTED));
		}
	}

	private static final class GuardedSet extends AbstractSet<@Nullable Object> {

		private final Collection<@Nullable Object> set;

		private final CollisionGuard guard = new CollisionGuard();

		GuardedSet(Collection<@Nullable Object> set) {
			this.set = set;
		}

		@Override
		public boolean add(@Nullable Object element) {
			boolean added = this.set.add(element);
			if (added) {
				this.guard.added(element, size());
			}
			return added;
		}

		@Override
		public Iterator<@Nullable Object> iterator() {
			return this.set.iterator();
		}

		@Override
		public int size() {
			return this.set.size();
		}

	}

}
