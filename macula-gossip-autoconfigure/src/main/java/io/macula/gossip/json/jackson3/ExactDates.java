package io.macula.gossip.json.jackson3;

import java.text.DateFormat;
import java.util.Calendar;
import java.util.Date;
import java.util.function.Predicate;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.macula.gossip.json.DateForms;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.jdk.DateTimeSerializerBase;
import tools.jackson.databind.ser.jdk.JDKKeySerializers;
import tools.jackson.databind.ser.std.StdScalarSerializer;
import tools.jackson.databind.util.ClassUtil;
import tools.jackson.databind.util.StdDateFormat;

/**
 * Makes Jackson 3 write and read dates in the exact forms of {@link DateForms}, unless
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
	private static final class Writers extends ValueSerializerModifier {

		private final Predicate<Class<?>> readsMillis;

		Writers(Predicate<Class<?>> readsMillis) {
			this.readsMillis = readsMillis;
		}

		@Override
		public ValueSerializer<?> modifySerializer(SerializationConfig config, BeanDescription.Supplier description,
				ValueSerializer<?> serializer) {
			Class<?> type = description.getBeanClass();
			if (serializer instanceof DateTimeSerializerBase<?> own && ClassUtil.isJacksonStdImpl(own)
					&& (DateForms.isSql(type) || !(config.getDateFormat() instanceof StdDateFormat))
					&& this.readsMillis.test(Calendar.class.isAssignableFrom(type) ? Calendar.class : type)) {
				return new Value(own, this.readsMillis.test(Date.class));
			}
			return serializer;
		}

		@Override
		public ValueSerializer<?> modifyKeySerializer(SerializationConfig config, JavaType type,
				BeanDescription.Supplier description, ValueSerializer<?> serializer) {
			boolean date = type.isTypeOrSubTypeOf(Date.class) || type.isTypeOrSubTypeOf(Calendar.class);
			return (date && serializer instanceof JDKKeySerializers.Default
					&& !(config.getDateFormat() instanceof StdDateFormat)) ? new Key() : serializer;
		}

	}

	private static final class Value extends StdScalarSerializer<Object> {

		private final DateTimeSerializerBase<?> own;

		/** A {@code Timestamp} in a {@code Date} field is read as a {@code Date}. */
		private final boolean dateReadsMillis;

		Value(DateTimeSerializerBase<?> own, boolean dateReadsMillis) {
			super(Object.class);
			this.own = own;
			this.dateReadsMillis = dateReadsMillis;
		}

		@Override
		public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
			boolean chosen = DateForms.isChosen(findFormatOverrides(context, property, this.own.handledType()))
					|| (property != null && property.getAnnotation(JsonDeserialize.class) != null)
					|| (property != null && !this.dateReadsMillis && holdsDates(property.getType()));
			return chosen ? this.own.createContextual(context, property) : this;
		}

		private static boolean holdsDates(JavaType type) {
			return type.hasRawClass(Date.class) || (type.getContentType() != null && holdsDates(type.getContentType()));
		}

		@Override
		public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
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

	private static final class Key extends ValueSerializer<Object> {

		@Override
		public void serialize(Object key, JsonGenerator generator, SerializationContext context) {
			generator.writeName(DateForms.text(DateForms.date(key), context.getConfig().getDateFormat()));
		}

	}

	@SuppressWarnings("serial")
	private static final class Readers extends ValueDeserializerModifier {

		@Override
		public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config,
				BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
			boolean jacksons = deserializer.getClass().getName().startsWith(ValueDeserializer.class.getPackageName());
			return (jacksons && DateForms.isSql(description.getBeanClass())) ? new SqlValue(deserializer)
					: deserializer;
		}

	}

	private static final class SqlValue extends DelegatingDeserializer {

		SqlValue(ValueDeserializer<?> delegate) {
			super(delegate);
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
			return new SqlValue(delegate);
		}

		@Override
		public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
			JsonFormat.Value format = findFormatOverrides(context, property, handledType());
			return (format != null && format.hasPattern()) ? context.handleSecondaryContextualization(getDelegatee(),
					property, context.constructType(handledType())) : super.createContextual(context, property);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) {
			Object value = parser.hasToken(JsonToken.VALUE_STRING)
					? DateForms.readSql(handledType(), parser.getString()) : null;
			return (value != null) ? value : super.deserialize(parser, context);
		}

	}

}
