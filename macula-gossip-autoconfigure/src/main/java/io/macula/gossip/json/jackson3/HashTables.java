package io.macula.gossip.json.jackson3;

import io.macula.gossip.json.CollisionGuard;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ContextualKeyDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.jdk.CollectionDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.type.CollectionType;

/**
 * Makes Jackson 3 read sets and the keys of maps through a {@link CollisionGuard}.
 */
@SuppressWarnings("serial")
final class HashTables extends ValueDeserializerModifier {

	@Override
	public ValueDeserializer<?> modifyCollectionDeserializer(DeserializationConfig config, CollectionType type,
			BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
		return (deserializer instanceof CollectionDeserializer && CollisionGuard.isHashed(type.getRawClass())
				&& CollisionGuard.isNeeded(type.getContentType().getRawClass())) ? new GuardedSet(deserializer)
						: deserializer;
	}

	@Override
	public KeyDeserializer modifyKeyDeserializer(DeserializationConfig config, JavaType type,
			KeyDeserializer deserializer) {
		// Untyped keys are text, and Jackson must see the interfaces of a deserializer
		boolean plain = !(deserializer instanceof ContextualKeyDeserializer);
		return (plain && !type.isJavaLangObject() && CollisionGuard.isNeeded(type.getRawClass()))
				? new GuardedKey(deserializer) : deserializer;
	}

	private static final class GuardedKey extends KeyDeserializer {

		private final KeyDeserializer delegate;

		GuardedKey(KeyDeserializer delegate) {
			this.delegate = delegate;
		}

		@Override
		public Object deserializeKey(String name, DeserializationContext context) {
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

		GuardedSet(ValueDeserializer<?> delegate) {
			super(delegate);
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
			return new GuardedSet(delegate);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) {
			ValueInstantiator sets = ((CollectionDeserializer) getDelegatee()).getValueInstantiator();
			return (parser.hasToken(JsonToken.START_ARRAY) && sets.canCreateUsingDefault())
					? deserialize(parser, context, sets.createUsingDefault(context))
					: super.deserialize(parser, context);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context, Object set) {
			super.deserialize(parser, context, CollisionGuard.around(set));
			return set;
		}

	}

}
