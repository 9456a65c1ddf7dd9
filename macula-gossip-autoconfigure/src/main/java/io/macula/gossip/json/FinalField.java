package io.macula.gossip.json;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;

import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/**
 * A final field that Jackson sets because it has a getter. JSON loses types, so the value
 * from the receiver's constructor may be better than the one that arrives.
 *
 * @param field the field, made accessible
 * @param getter its getter, if that has another type; the received value is then raw JSON
 * @param write converts a value to JSON, with sorted map keys
 * @param read converts JSON to the field's type
 */
record FinalField(Field field, @Nullable Method getter, JacksonFunction<@Nullable Object, String> write,
		JacksonFunction<String, @Nullable Object> read) {

	/**
	 * Return a getter if its type differs from the field's. Collections are alike in JSON
	 * if their elements are.
	 */
	static @Nullable Method getterOfAnotherType(Field field, Method getter) {
		ResolvableType returned = ResolvableType.forMethodReturnType(getter);
		ResolvableType held = ResolvableType.forField(field);
		boolean same = returned.isAssignableFrom(held) || returned.asCollection().isAssignableFrom(held.asCollection());
		return (!same && getter.trySetAccessible()) ? getter : null;
	}

	/**
	 * Return the value that the field should have.
	 */
	@Nullable Object choose(Object bean, @Nullable Object received) {
		Object current = ReflectionUtils.getField(this.field, bean);
		try {
			Object value = (this.getter != null) ? resend(received) : received;
			if (current != null && wouldSend(bean, value)) {
				return current;
			}
			this.field.set(bean, value);
			// Epoch milliseconds fail this test, because an Instant reads them as seconds
			return (this.getter == null || wouldSend(bean, value)) ? value : current;
		}
		catch (IOException | ReflectiveOperationException | RuntimeException ex) {
			return (this.getter != null) ? current : received;
		}
	}

	private boolean wouldSend(Object bean, @Nullable Object value) throws ReflectiveOperationException, IOException {
		Object sent = (this.getter != null) ? this.getter.invoke(bean) : this.field.get(bean);
		return this.write.apply(resend(sent)).equals(this.write.apply(value));
	}

	private @Nullable Object resend(@Nullable Object value) throws IOException {
		return this.read.apply(this.write.apply(value));
	}

}
