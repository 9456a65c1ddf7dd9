package io.macula.gossip.json;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/**
 * Sets a final field that has a getter from received JSON. JSON loses types, so the field
 * keeps the value from the receiver's constructor if that has the same JSON, or if the
 * received value cannot be restored.
 *
 * @param field the field, made accessible
 * @param getter its getter, if that has another type; the received value is then raw JSON
 * @param write converts a value to JSON, with sorted map keys
 * @param read converts JSON to the field's type
 */
public record FinalField(Field field, @Nullable Method getter, JacksonFunction<@Nullable Object, String> write,
		JacksonFunction<String, @Nullable Object> read) {

	/**
	 * Return a getter if its type differs from the field's. Collections are alike in JSON
	 * if their elements are.
	 */
	public static @Nullable Method getterOfAnotherType(Field field, Method getter) {
		ResolvableType returned = ResolvableType.forMethodReturnType(getter);
		ResolvableType held = ResolvableType.forField(field);
		boolean same = getter.getReturnType() == Optional.class || returned.isAssignableFrom(held)
				|| returned.asCollection().isAssignableFrom(held.asCollection());
		return (!same && getter.trySetAccessible()) ? getter : null;
	}

	/**
	 * Return whether a subclass's getter casts the field to a subtype, which is then the
	 * type to read. A getter for one of the JDK's types may return a copy instead.
	 */
	public static boolean narrows(@Nullable Method getter, Field field) {
		Class<?> held = field.getType();
		return getter != null && getter.getDeclaringClass() != field.getDeclaringClass()
				&& !held.getName().startsWith("java.") && getter.getReturnType() != held
				&& held.isAssignableFrom(getter.getReturnType());
	}

	/**
	 * Give the field the value that it should have.
	 */
	public void set(Object bean, @Nullable Object received) {
		Object current = ReflectionUtils.getField(this.field, bean);
		Object value;
		boolean number;
		try {
			value = (this.getter != null) ? this.read.apply(this.write.apply(received)) : received;
			number = this.getter != null && this.write.apply(received).matches("\\[?[-\\d].*");
		}
		catch (IOException | RuntimeException ex) {
			// The getter shows something else than the field, such as its size
			return;
		}
		boolean reordered = current instanceof LinkedHashMap<?, ?> own && value instanceof Map<?, ?> sent
				&& !own.keySet().toString().equals(sent.keySet().toString());
		// JDK 26 warns when a final field is set, even to the value that it has
		if (current == value || (current != null && !reordered && wouldSend(bean, value, false))) {
			return;
		}
		ReflectionUtils.setField(this.field, bean, value);
		// A number may have another unit: an Instant reads epoch milliseconds as seconds
		if ((number || changesNumbers(bean, received)) && !wouldSend(bean, value, value instanceof Number)) {
			ReflectionUtils.setField(this.field, bean, current);
		}
	}

	/**
	 * Return whether the getter shows nested times as other numbers than were received.
	 */
	private boolean changesNumbers(Object bean, @Nullable Object received) {
		try {
			if (this.getter == null) {
				return false;
			}
			String json = this.write.apply(received);
			return NumericTimes.mayBeIn(this.field, json) && !NumericTimes.numbersIn(json)
				.equals(NumericTimes.numbersIn(this.write.apply(this.getter.invoke(bean))));
		}
		catch (IOException | ReflectiveOperationException | RuntimeException ex) {
			// The getter may need a field that is read later, but an overflow shows a
			// wrong unit
			return ex.getCause() instanceof ArithmeticException;
		}
	}

	private boolean wouldSend(Object bean, @Nullable Object value, boolean ifUnknown) {
		try {
			Object sent = (this.getter != null) ? this.getter.invoke(bean) : this.field.get(bean);
			return this.write.apply(this.read.apply(this.write.apply(sent))).equals(this.write.apply(value));
		}
		catch (IOException | ReflectiveOperationException | RuntimeException ex) {
			// The getter may need a field that is read later
			return ifUnknown;
		}
	}

}
