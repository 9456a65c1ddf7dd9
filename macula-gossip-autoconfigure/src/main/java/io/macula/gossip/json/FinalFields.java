package io.macula.gossip.json;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.impl.NullsConstantProvider;
import tools.jackson.databind.deser.jackson.TokenBufferDeserializer;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

/**
 * Makes Jackson 3 set each {@link FinalField} by its rule.
 */
final class FinalFields extends ValueDeserializerModifier {

	private final ObjectMapper mapper;

	FinalFields(ObjectMapper mapper) {
		this.mapper = mapper;
	}

	@Override
	public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription.Supplier description,
			BeanDeserializerBuilder builder) {
		for (BeanPropertyDefinition definition : description.get().findProperties()) {
			SettableBeanProperty property = builder.findProperty(definition.getFullName());
			if (property != null && definition.hasGetter() && builder.getBuildMethod() == null
					&& property.getMember() instanceof AnnotatedField field && Modifier.isFinal(field.getModifiers())
					&& !TypeCheck.isCustom(field.annotations())) {
				Method getter = FinalField.getterOfAnotherType(field.getAnnotated(),
						definition.getGetter().getAnnotated());
				FinalField rule = new FinalField(field.getAnnotated(), getter,
						this.mapper.writer(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
							.withoutRootName()::writeValueAsString,
						this.mapper.readerFor(property.getType()).withoutRootName()::readValue);
				property = (getter != null) ? property.withValueDeserializer(new TokenBufferDeserializer()) : property;
				builder.addOrReplaceProperty(new Property(property, rule), true);
			}
		}
		return builder;
	}

	private static final class Property extends SettableBeanProperty.Delegating {

		private final FinalField field;

		Property(SettableBeanProperty delegate, FinalField field) {
			super(delegate);
			this.field = field;
		}

		@Override
		protected SettableBeanProperty withDelegate(SettableBeanProperty delegate) {
			return new Property(delegate, this.field);
		}

		@Override
		public void deserializeAndSet(JsonParser parser, DeserializationContext context, Object bean) {
			set(context, bean, deserialize(parser, context));
		}

		@Override
		public void set(DeserializationContext context, Object bean, @Nullable Object value) {
			if (value != null || !NullsConstantProvider.isSkipper(getNullValueProvider())) {
				super.set(context, bean, this.field.choose(bean, value));
			}
		}

	}

}
