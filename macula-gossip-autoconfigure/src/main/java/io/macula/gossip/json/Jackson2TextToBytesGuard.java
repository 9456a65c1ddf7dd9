package io.macula.gossip.json;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Set;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.type.ArrayType;

/**
 * Keeps Jackson 2 from decoding text as Base64 where bytes are expected.
 */
class Jackson2TextToBytesGuard extends BeanDeserializerModifier {

	private static final Set<Class<?>> BYTES = Set.of(byte[].class, Byte[].class, ByteBuffer.class);

	@Override
	public JsonDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription description,
			JsonDeserializer<?> deserializer) {
		return BYTES.contains(description.getBeanClass()) ? new TextRejectingDeserializer(deserializer) : deserializer;
	}

	@Override
	public JsonDeserializer<?> modifyArrayDeserializer(DeserializationConfig config, ArrayType type,
			BeanDescription description, JsonDeserializer<?> deserializer) {
		return BYTES.contains(type.getRawClass()) ? new TextRejectingDeserializer(deserializer) : deserializer;
	}

	private static final class TextRejectingDeserializer extends DelegatingDeserializer {

		private TextRejectingDeserializer(JsonDeserializer<?> delegate) {
			super(delegate);
		}

		@Override
		protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> delegate) {
			return new TextRejectingDeserializer(delegate);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
			return parser.hasToken(JsonToken.VALUE_STRING)
					? context.reportInputMismatch(handledType(), "Expected bytes but found text")
					: super.deserialize(parser, context);
		}

	}

}
