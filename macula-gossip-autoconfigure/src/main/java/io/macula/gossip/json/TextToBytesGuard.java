package io.macula.gossip.json;

import java.nio.ByteBuffer;
import java.util.Set;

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
 * Keeps Jackson from decoding text as Base64 where bytes are expected.
 */
class TextToBytesGuard extends ValueDeserializerModifier {

	private static final Set<Class<?>> BYTES = Set.of(byte[].class, Byte[].class, ByteBuffer.class);

	@Override
	public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier description,
			ValueDeserializer<?> deserializer) {
		return (BYTES.contains(description.getBeanClass())) ? new TextRejectingDeserializer(deserializer)
				: deserializer;
	}

	@Override
	public ValueDeserializer<?> modifyArrayDeserializer(DeserializationConfig config, ArrayType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		return (BYTES.contains(type.getRawClass())) ? new TextRejectingDeserializer(deserializer) : deserializer;
	}

	private static final class TextRejectingDeserializer extends DelegatingDeserializer {

		private TextRejectingDeserializer(ValueDeserializer<?> delegate) {
			super(delegate);
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
			return new TextRejectingDeserializer(delegate);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) {
			return (parser.hasToken(JsonToken.VALUE_STRING))
					? context.reportInputMismatch(handledType(), "Expected bytes but found text")
					: super.deserialize(parser, context);
		}

	}

}
