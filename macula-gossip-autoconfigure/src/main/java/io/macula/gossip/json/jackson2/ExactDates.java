package io.macula.gossip.json.jackson2;

import java.io.IOException;
import java.text.DateFormat;
import java.util.Calendar;
import java.util.Date;
import java.util.function.Predicate;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.std.DateTimeSerializerBase;
import com.fasterxml.jackson.databind.ser.std.StdKeySerializers;
import com.fasterxml.jackson.databind.ser.std.StdScalarSerializer;
import com.fasterxml.jackson.databind.util.ClassUtil;
import com.fasterxml.jackson.databind.util.StdDateFormat;
import io.macula.gossip.json.DateForms;
import org.jspecify.annotations.Nullable;

/**
 * Makes Jackson 2 write and read dates in the exact forms of {@link DateForms}, unless
 * the application has its own serializer, deserializer or annotation.
 */
final class ExactDates {

	private ExactDates() {
	}

	/**
	 * Create the module.
	 * @param readsMillis tells whether the application reads a type from a number
	 */
	static SimpleModule module(Predicate<Class<?>> readsMillis) {
		return new SimpleModule("macula-gossip-dates").setSerializerModifier(new Writers(readsMillis))
			.setDeserializerModifier(new Readers());
	}

	@SuppressWarnings("serial")
	private static final class Writers extends BeanSerializerModifier {

		private final Predicate<Class<?>> readsMillis;

		Writers(Predicate<Class<?>> readsMillis) {
			this.readsMillis = readsMillis;
		}

		@Override
		public JsonSerializer<?> modifySerializer(SerializationConfig config, BeanDescription description,
				JsonSerializer<?> serializer) {
			Class<?> type = description.getBeanClass();
			if (serializer instanceof DateTimeSerializerBase<?> own && ClassUtil.isJacksonStdImpl(own)
					&& (DateForms.isSql(type) || !(config.getDateFormat() instanceof StdDateFormat))
					&& this.readsMillis.test(Calendar.class.isAssignableFrom(type) ? Calendar.class : type)) {
				return new Value(own, this.readsMillis.test(Date.class));
			}
			return serializer;
		}

		@Override
		public JsonSerializer<?> modifyKeySerializer(SerializationConfig config, JavaType type,
				BeanDescription description, JsonSerializer<?> serializer) {
			boolean date = type.isTypeOrSubTypeOf(Date.class) || type.isTypeOrSubTypeOf(Calendar.class);
			return (date && serializer instanceof StdKeySerializers.Default
					&& !(config.getDateFormat() instanceof StdDateFormat)) ? new Key() : serializer;
		}

	}

	@SuppressWarnings("serial")
	private static final class Value extends StdScalarSerializer<Object> implements ContextualSerializer {

		private final DateTimeSerializerBase<?> own;

		/** A {@code Timestamp} in a {@code Date} field is read as a {@code Date}. */
		private final boolean dateReadsMillis;

		Value(DateTimeSerializerBase<?> own, boolean dateReadsMillis) {
			super(Object.class);
			this.own = own;
			this.dateReadsMillis = dateReadsMillis;
		}

		@Override
		public JsonSerializer<?> createContextual(SerializerProvider context, @Nullable BeanProperty property)
				throws JsonMappingException {
			boolean chosen = DateForms.isChosen(findFormatOverrides(context, property, this.own.handledType()))
					|| (property != null && property.getAnnotation(JsonDeserialize.class) != null)
					|| (property != null && !this.dateReadsMillis && holdsDates(property.getType()));
			return chosen ? this.own.createContextual(context, property) : this;
		}

		private static boolean holdsDates(JavaType type) {
			return type.hasRawClass(Date.class) || (type.getContentType() != null && holdsDates(type.getContentType()));
		}

		@Override
		public void serialize(Object value, JsonGenerator generator, SerializerProvider context) throws IOException {
			Date date = DateForms.date(value);
			DateFormat format = context.getConfig().getDateFormat();
			boolean standard = format instanceof StdDateFormat;
			if (DateForms.hasNanos(date)) {
				generator.writeString(standard ? DateForms.text(date) : DateForms.text(date, format));
			}
			else if (standard) {
				context.defaultSerializeDateValue(date, generator);
			}
			else {
				generator.writeNumber(date.getTime());
			}
		}

	}

	private static final class Key extends JsonSerializer<Object> {

		@Override
		public void serialize(Object key, JsonGenerator generator, SerializerProvider context) throws IOException {
			generator.writeFieldName(DateForms.text(DateForms.date(key), context.getConfig().getDateFormat()));
		}

	}

	@SuppressWarnings("serial")
	private static final class Readers extends BeanDeserializerModifier {

		@Override
		public JsonDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription description,
				JsonDeserializer<?> deserializer) {
			boolean jacksons = deserializer.getClass().getName().startsWith(JsonDeserializer.class.getPackageName());
			return (jacksons && DateForms.isSql(description.getBeanClass())) ? new SqlValue(deserializer)
					: deserializer;
		}

	}

	@SuppressWarnings("serial")
	private static final class SqlValue extends DelegatingDeserializer {

		SqlValue(JsonDeserializer<?> delegate) {
			super(delegate);
		}

		@Override
		protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> delegate) {
			return new SqlValue(delegate);
		}

		@Override
		public JsonDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property)
				throws JsonMappingException {
			JsonFormat.Value format = findFormatOverrides(context, property, handledType());
			return (format != null && format.hasPattern()) ? context.handleSecondaryContextualization(getDelegatee(),
					property, context.constructType(handledType())) : super.createContextual(context, property);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
			Object value = parser.hasToken(JsonToken.VALUE_STRING) ? DateForms.readSql(handledType(), parser.getText())
					: null;
			return (value != null) ? value : super.deserialize(parser, context);
		}

	}

}
