package io.macula.gossip.cache.key;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.macula.gossip.cache.library.CacheLibrary;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;
import org.springframework.util.ReflectionUtils;

/**
 * Reads the components of a composite cache key.
 */
final class KeyComponents {

	private static final boolean SPRING_DATA = CacheLibrary.SPRING_DATA.isPresent();

	private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {

		@Override
		protected List<Field> computeValue(Class<?> type) {
			// SimpleKey has no accessor, and a record's accessors can be overridden
			Stream<String> names = type.isRecord() ? Stream.of(type.getRecordComponents()).map(RecordComponent::getName)
					: Stream.of("params");
			return names.map((name) -> {
				Field field = ReflectionUtils.findField(type, name);
				if (field == null || !field.trySetAccessible()) {
					throw new UnreadableKeyException(type);
				}
				return field;
			}).toList();
		}

	};

	private static final ClassValue<Boolean> FINAL_EQUALS = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			Method equals = ReflectionUtils.findMethod(type, "equals", Object.class);
			return equals != null && Modifier.isFinal(equals.getModifiers());
		}

	};

	private KeyComponents() {
	}

	/**
	 * Return the components, or none if the key is not composite.
	 */
	static List<?> of(@Nullable Object key) {
		if (key instanceof SimpleKey) {
			return Arrays.asList((Object[]) Objects
				.requireNonNull(ReflectionUtils.getField(FIELDS.get(SimpleKey.class).get(0), key)));
		}
		if (key != null && DataClass.includes(key)) {
			return DataClass.components(key);
		}
		if (key instanceof Record) {
			List<@Nullable Object> components = new ArrayList<>();
			FIELDS.get(key.getClass()).forEach((field) -> components.add(ReflectionUtils.getField(field, key)));
			return components;
		}
		if (key != null && isPaging(key)) {
			return Paging.components(key);
		}
		return (key instanceof List<?> list) ? list : List.of();
	}

	/**
	 * Return whether a key is a record that is equal by all its components. Only the
	 * generated {@code equals} is final, unless somebody declares theirs so.
	 */
	static boolean isPlainRecord(Object key) {
		return key instanceof Record && FINAL_EQUALS.get(key.getClass());
	}

	/**
	 * Return whether a key is known by the name of its class.
	 */
	static boolean isNamed(@Nullable Object key) {
		return key instanceof Record || (key != null && DataClass.includes(key));
	}

	/**
	 * Return whether a key is a page request or a sort order of Spring Data.
	 */
	static boolean isPaging(@Nullable Object key) {
		return SPRING_DATA && Paging.includes(key);
	}

	/**
	 * Leaves out case and null handling. Keys that differ only in those are evicted
	 * together.
	 */
	private static final class Paging {

		static boolean includes(@Nullable Object key) {
			return key instanceof Sort || key instanceof PageRequest
					|| (key instanceof Pageable page && page.isUnpaged());
		}

		static List<?> components(Object key) {
			if (key instanceof Pageable page) {
				return page.isPaged() ? List.of(page.getPageNumber(), page.getPageSize(), page.getSort())
						: List.of(page.getSort());
			}
			return ((Sort) key).stream().map((order) -> order.getProperty() + " " + order.getDirection()).toList();
		}

	}

}
