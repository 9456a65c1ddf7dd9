package io.macula.gossip.json.jackson3;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;

import io.macula.gossip.json.FinalField;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.impl.NullsConstantProvider;
import tools.jackson.databind.deser.jackson.TokenBufferDeserializer;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.jsontype.TypeDeserializer;

/**
 * Makes Jackson 3 set each final field that has a getter through a {@link FinalField}.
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
					&& !TypeDescriptions.hasCustomAnnotation(field)) {
				Method getter = FinalField.getterOfAnotherType(field.getAnnotated(),
						definition.getGetter().getAnnotated());
				JavaType type = FinalField.narrows(getter, field.getAnnotated()) ? definition.getGetter().getType()
						: property.getType();
				FinalField rule = new FinalField(field.getAnnotated(), getter,
						this.mapper.writer(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
							.withoutRootName()::writeValueAsString,
						this.mapper.readerFor(type).withoutRootName()::readValue);
				property = (getter != null) ? property.withValueDeserializer(new RawJson()) : property;
				builder.addOrReplaceProperty(new Property(property, rule), true);
			}
		}
		return builder;
	}

	/**
	 * Leaves the JSON as it is, including a type id.
	 */
	static final class RawJson extends TokenBufferDeserializer {

		@Override
		public Object deserializeWithType(JsonParser parser, DeserializationContext context, TypeDeserializer types) {
			return deserialize(parser, context);
		}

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
				this.field.set(bean, value);
			}
		}

	}

}
