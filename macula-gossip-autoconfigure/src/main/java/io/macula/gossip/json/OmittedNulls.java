package io.macula.gossip.json;

import java.io.IOException;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;

/**
 * Decides which nulls of a class must be written although the mapper omits nulls. A null
 * that the receiver starts with stays omitted, because a setter may refuse it.
 */
public final class OmittedNulls {

	private final Class<?> type;

	private final @Nullable Object fresh;

	public OmittedNulls(Class<?> type) {
		this.type = type;
		this.fresh = type.isRecord() ? null : instantiate(type);
	}

	/**
	 * Return a default inclusion that omits at most the null properties, and nothing from
	 * a map.
	 */
	public static JsonInclude.Value atMost(JsonInclude.Value inclusion) {
		boolean omits = isSet(inclusion) && inclusion.getValueInclusion() != JsonInclude.Include.ALWAYS;
		return JsonInclude.Value.construct(omits ? JsonInclude.Include.NON_NULL : inclusion.getValueInclusion(),
				JsonInclude.Include.ALWAYS);
	}

	/**
	 * Return whether an inclusion says which properties to write.
	 */
	public static boolean isSet(JsonInclude.@Nullable Value inclusion) {
		return inclusion != null && inclusion.getValueInclusion() != JsonInclude.Include.USE_DEFAULTS;
	}

	/**
	 * Return whether the receiver may have another value than null for an omitted
	 * property.
	 */
	public boolean mayHaveInitialValue(JacksonFunction<Object, @Nullable Object> getter) {
		if (this.type.isRecord()) {
			return false;
		}
		try {
			return this.fresh == null || getter.apply(this.fresh) != null;
		}
		catch (IOException | RuntimeException ex) {
			// The getter needs a field that is not set yet
			return true;
		}
	}

	private static @Nullable Object instantiate(Class<?> type) {
		try {
			return BeanUtils.instantiateClass(type.getDeclaredConstructor());
		}
		catch (NoSuchMethodException | RuntimeException ex) {
			return null;
		}
	}

}
