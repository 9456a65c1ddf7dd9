package io.macula.gossip.json.jackson2;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.impl.NullsConstantProvider;
import com.fasterxml.jackson.databind.deser.std.TokenBufferDeserializer;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import io.macula.gossip.json.FinalField;
import org.jspecify.annotations.Nullable;

/**
 * Makes Jackson 2 set each final field that has a getter through a {@link FinalField}.
 */
final class FinalFields extends BeanDeserializerModifier {

	private final ObjectMapper mapper;

	FinalFields(ObjectMapper mapper) {
		this.mapper = mapper;
	}

	@Override
	public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription description,
			BeanDeserializerBuilder builder) {
		for (BeanPropertyDefinition definition : description.findProperties()) {
			SettableBeanProperty property = builder.findProperty(definition.getFullName());
			if (property != null && definition.hasGetter() && builder.getBuildMethod() == null
					&& property.getMember() instanceof AnnotatedField field && Modifier.isFinal(field.getModifiers())
					&& !TypeDescriptions.isCustom(property)) {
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
		public Object deserializeWithType(JsonParser parser, DeserializationContext context, TypeDeserializer types)
				throws IOException {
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
		public void deserializeAndSet(JsonParser parser, DeserializationContext context, Object bean)
				throws IOException {
			set(bean, deserialize(parser, context));
		}

		@Override
		public void set(Object bean, @Nullable Object value) throws IOException {
			if (value != null || !NullsConstantProvider.isSkipper(getNullValueProvider())) {
				this.field.set(bean, value);
			}
		}

	}

}
