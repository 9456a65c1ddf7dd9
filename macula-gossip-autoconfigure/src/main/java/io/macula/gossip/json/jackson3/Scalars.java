package io.macula.gossip.json.jackson3;

import java.util.Set;
import java.util.function.BiFunction;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.type.ArrayType;

/**
 * Lets a rule of {@code TreeCoercions} convert or refuse a scalar value before Jackson 3
 * reads it as one of the given types.
 */
final class Scalars extends ValueDeserializerModifier {

	private final Set<Class<?>> types;

	private final BiFunction<@Nullable Object, Class<?>, @Nullable Object> rule;

	Scalars(Set<Class<?>> types, BiFunction<@Nullable Object, Class<?>, @Nullable Object> rule) {
		this.types = types;
		this.rule = rule;
	}

	@Override
	public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier description,
			ValueDeserializer<?> deserializer) {
		return coercing(description.getBeanClass(), deserializer);
	}

	@Override
	public ValueDeserializer<?> modifyArrayDeserializer(DeserializationConfig config, ArrayType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		return coercing(type.getRawClass(), deserializer);
	}

	private ValueDeserializer<?> coercing(Class<?> type, ValueDeserializer<?> deserializer) {
		return this.types.contains(type) ? new Coercing(type, deserializer) : deserializer;
	}

	private final class Coercing extends DelegatingDeserializer {

		private final Class<?> type;

		Coercing(Class<?> type, ValueDeserializer<?> delegate) {
			super(delegate);
			this.type = type;
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
			return new Coercing(this.type, delegate);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) {
			Object value = Scalars.this.rule.apply(
					parser.hasToken(JsonToken.VALUE_STRING) ? parser.getString() : parser.getEmbeddedObject(),
					this.type);
			return (value != null) ? value : super.deserialize(parser, context);
		}

	}

}
