package io.macula.gossip.cache.digest;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.core.NativeDetector;
import org.springframework.util.ReflectionUtils;

/**
 * The fields that hold the whole state of a class's instances.
 *
 * @param all the fields, in the same order in every JVM
 * @param names tells two versions of the class apart
 * @param loaded the flag of a Hibernate collection that shows whether it has its elements
 */
record Fields(List<Field> all, String names, @Nullable Field loaded) {

	/**
	 * Its own fields refer to the session, and those of its subclasses to the elements.
	 */
	private static final String HIBERNATE_COLLECTION = "org.hibernate.collection.spi.AbstractPersistentCollection";

	private static final ClassValue<Optional<Fields>> KNOWN = new ClassValue<>() {

		@Override
		protected Optional<Fields> computeValue(Class<?> type) {
			List<Field> all = new ArrayList<>();
			Class<?> base = type;
			for (; !isOfTheJdk(base) && !base.getName().equals(HIBERNATE_COLLECTION); base = base.getSuperclass()) {
				Stream.of(base.getDeclaredFields())
					.filter((field) -> !Modifier.isStatic(field.getModifiers()))
					.sorted(Comparator.comparing(Field::getName))
					.forEach(all::add);
			}
			Field loaded = isOfTheJdk(base) ? null : ReflectionUtils.findField(base, "initialized");
			boolean whole = (loaded != null) ? loaded.trySetAccessible()
					: (base == Object.class || base == Record.class) && type != base && !type.isArray()
							&& all.stream().noneMatch(Fields::isOfAProxy);
			return (whole && all.stream().allMatch(Field::trySetAccessible))
					? Optional
						.of(new Fields(all, all.stream().map(Field::getName).collect(Collectors.joining(" ")), loaded))
					: Optional.empty();
		}

	};

	/**
	 * Return the fields of a value, or {@code null} if they do not show its state.
	 */
	static @Nullable Fields of(Object value) {
		// A native image lists only the fields that have a hint
		Fields fields = NativeDetector.inNativeImage() ? null : KNOWN.get(value.getClass()).orElse(null);
		return (fields != null
				&& (fields.loaded == null || Boolean.TRUE.equals(ReflectionUtils.getField(fields.loaded, value))))
						? fields : null;
	}

	static boolean isOfTheJdk(Class<?> type) {
		return type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
	}

	private static boolean isOfAProxy(Field field) {
		return field.getName().startsWith("$$_hibernate_interceptor");
	}

	List<?> readFrom(Object value) {
		List<@Nullable Object> values = new ArrayList<>(this.all.size());
		this.all.forEach((field) -> values.add(ReflectionUtils.getField(field, value)));
		return values;
	}

}
