package io.macula.gossip.json.jackson2;

import java.io.IOException;
import java.util.Set;
import java.util.function.BiFunction;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.type.ArrayType;
import org.jspecify.annotations.Nullable;

/**
 * Lets a rule of {@code TreeCoercions} convert or refuse a scalar value before Jackson 2
 * reads it as one of the given types.
 */
final class Scalars extends BeanDeserializerModifier {

	private final Set<Class<?>> types;

	private final BiFunction<@Nullable Object, Class<?>, @Nullable Object> rule;

	Scalars(Set<Class<?>> types, BiFunction<@Nullable Object, Class<?>, @Nullable Object> rule) {
		this.types = types;
		this.rule = rule;
	}

	@Override
	public JsonDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription description,
			JsonDeserializer<?> deserializer) {
		return coercing(description.getBeanClass(), deserializer);
	}

	@Override
	public JsonDeserializer<?> modifyArrayDeserializer(DeserializationConfig config, ArrayType type,
			BeanDescription description, JsonDeserializer<?> deserializer) {
		return coercing(type.getRawClass(), deserializer);
	}

	private JsonDeserializer<?> coercing(Class<?> type, JsonDeserializer<?> deserializer) {
		return this.types.contains(type) ? new Coercing(type, deserializer) : deserializer;
	}

	private final class Coercing extends DelegatingDeserializer {

		private final Class<?> type;

		Coercing(Class<?> type, JsonDeserializer<?> delegate) {
			super(delegate);
			this.type = type;
		}

		@Override
		protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> delegate) {
			return new Coercing(this.type, delegate);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
			Object value = Scalars.this.rule.apply(
					parser.hasToken(JsonToken.VALUE_STRING) ? parser.getText() : parser.getEmbeddedObject(), this.type);
			return (value != null) ? value : super.deserialize(parser, context);
		}

	}

}
