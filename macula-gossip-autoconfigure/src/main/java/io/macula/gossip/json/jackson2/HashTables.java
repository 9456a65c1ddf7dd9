package io.macula.gossip.json.jackson2;

import java.io.IOException;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.ContextualKeyDeserializer;
import com.fasterxml.jackson.databind.deser.ResolvableDeserializer;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.std.CollectionDeserializer;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.type.CollectionType;
import io.macula.gossip.json.CollisionGuard;

/**
 * Makes Jackson 2 read sets and the keys of maps through a {@link CollisionGuard}.
 */
@SuppressWarnings("serial")
final class HashTables extends BeanDeserializerModifier {

	@Override
	public JsonDeserializer<?> modifyCollectionDeserializer(DeserializationConfig config, CollectionType type,
			BeanDescription description, JsonDeserializer<?> deserializer) {
		return (deserializer instanceof CollectionDeserializer && CollisionGuard.isHashed(type.getRawClass())
				&& CollisionGuard.isNeeded(type.getContentType().getRawClass())) ? new GuardedSet(deserializer)
						: deserializer;
	}

	@Override
	public KeyDeserializer modifyKeyDeserializer(DeserializationConfig config, JavaType type,
			KeyDeserializer deserializer) {
		// Untyped keys are text, and Jackson must see the interfaces of a deserializer
		boolean plain = !(deserializer instanceof ContextualKeyDeserializer
				|| deserializer instanceof ResolvableDeserializer);
		return (plain && !type.isJavaLangObject() && CollisionGuard.isNeeded(type.getRawClass()))
				? new GuardedKey(deserializer) : deserializer;
	}

	private static final class GuardedKey extends KeyDeserializer {

		private final KeyDeserializer delegate;

		GuardedKey(KeyDeserializer delegate) {
			this.delegate = delegate;
		}

		@Override
		public Object deserializeKey(String name, DeserializationContext context) throws IOException {
			CollisionGuard guard = (CollisionGuard) context.getAttribute(this);
			if (guard == null) {
				guard = new CollisionGuard();
				context.setAttribute(this, guard);
			}
			Object key = this.delegate.deserializeKey(name, context);
			guard.read(name, key);
			return key;
		}

	}

	private static final class GuardedSet extends DelegatingDeserializer {

		GuardedSet(JsonDeserializer<?> delegate) {
			super(delegate);
		}

		@Override
		protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> delegate) {
			return new GuardedSet(delegate);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
			ValueInstantiator sets = ((CollectionDeserializer) getDelegatee()).getValueInstantiator();
			return (parser.hasToken(JsonToken.START_ARRAY) && sets.canCreateUsingDefault())
					? deserialize(parser, context, sets.createUsingDefault(context))
					: super.deserialize(parser, context);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context, Object set) throws IOException {
			super.deserialize(parser, context, CollisionGuard.around(set));
			return set;
		}

	}

}
