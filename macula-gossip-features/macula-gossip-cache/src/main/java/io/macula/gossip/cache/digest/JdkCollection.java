package io.macula.gossip.cache.digest;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The content of a collection or a map of the JDK, if reading it calls no other code.
 *
 * @param elements its elements, or an array of the key and the value for each entry
 * @param ordered whether their order is part of the value
 */
record JdkCollection(Iterable<?> elements, boolean ordered) {

	private static final Pattern ORDERED = Pattern.compile(
			"java\\.util\\.(ArrayList(\\$SubList)?|LinkedList|ArrayDeque|Vector|Arrays\\$ArrayList|(LinkedHash|Tree|Enum|RegularEnum)(Set|Map)|concurrent\\.CopyOnWriteArray(List|Set)|Collections\\$(Empty|Singleton)\\w+|ImmutableCollections\\$\\w*List\\w*)");

	private static final Pattern UNORDERED = Pattern
		.compile("java\\.util\\.(Hash(Set|Map)|concurrent\\.ConcurrentHashMap|ImmutableCollections\\$(Set|Map)\\w+)");

	private static final Pattern VIEW = Pattern.compile("java\\.util\\.Collections\\$Unmodifiable\\w+");

	private static final Set<String> SUBSTITUTES = Set.of("java.util.CollSer", "java.util.EnumSet$SerializationProxy");

	private static final ClassValue<Optional<Pattern>> KINDS = new ClassValue<>() {

		@Override
		protected Optional<Pattern> computeValue(Class<?> type) {
			return Stream.of(ORDERED, UNORDERED, VIEW)
				.filter((kind) -> kind.matcher(type.getName()).matches())
				.findAny();
		}

	};

	static @Nullable JdkCollection of(Object value) throws IOException {
		Pattern kind = KINDS.get(value.getClass()).orElse(null);
		if (kind == VIEW) {
			Object target = ViewTarget.of(value);
			// The JDK serializes a substitute for its immutable and enum collections
			if (target == null || !SUBSTITUTES.contains(target.getClass().getName())) {
				return (target != null) ? new JdkCollection(List.of(target), true) : null;
			}
		}
		boolean ordered = kind == ORDERED || (kind == VIEW && !(value instanceof Set || value instanceof Map));
		if (kind != null && value instanceof Map<?, ?> map) {
			return new JdkCollection(() -> map.entrySet()
				.stream()
				.<Object>map((entry) -> new Object[] { entry.getKey(), entry.getValue() })
				.iterator(), ordered);
		}
		return (kind != null && value instanceof Collection<?> elements) ? new JdkCollection(elements, ordered) : null;
	}

	/**
	 * Name the comparator of a sorted collection, which decides what a look-up finds.
	 */
	static String orderOf(Object collection) {
		Comparator<?> comparator = (collection instanceof TreeMap<?, ?> map) ? map.comparator()
				: (collection instanceof TreeSet<?> set) ? set.comparator() : null;
		return (comparator != null) ? comparator.getClass().getName() : "";
	}

	/**
	 * Finds the collection behind an unmodifiable view, which may be a lazy one. Only
	 * serialization reveals it, as the first object that the view writes.
	 */
	private static final class ViewTarget extends ObjectOutputStream {

		private @Nullable Object target;

		private ViewTarget() throws IOException {
			super(OutputStream.nullOutputStream());
			enableReplaceObject(true);
		}

		static @Nullable Object of(Object view) throws IOException {
			try (ViewTarget stream = new ViewTarget()) {
				stream.writeObject(view);
				return stream.target;
			}
		}

		@Override
		protected @Nullable Object replaceObject(Object object) {
			if (this.target == null && KINDS.get(object.getClass()).orElse(null) != VIEW) {
				this.target = object;
			}
			return (this.target == null) ? object : null;
		}

	}

}
