package io.macula.gossip.json;

import java.io.IOException;
import java.text.SimpleDateFormat;
import java.time.ZonedDateTime;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.NumberDeserializers;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.StdDateFormat;
import io.macula.gossip.support.OptionalClass;
import org.jspecify.annotations.Nullable;

/**
 * The Jackson 2 counterpart of {@code ExactValues}.
 */
final class Jackson2ExactValues {

	private Jackson2ExactValues() {
	}

	/**
	 * Change a copy of the application's mapper.
	 */
	static ObjectMapper apply(ObjectMapper mapper) {
		mapper.disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
			.disable(SerializationFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE)
			.addHandler(new EnumLabels());
		mapper.setDefaultPropertyInclusion(
				ExactForms.keepingEmpty(mapper.getSerializationConfig().getDefaultPropertyInclusion()));
		if (mapper.getDateFormat() instanceof StdDateFormat) {
			Class<?> sqlDate = OptionalClass.SQL_DATE.load(Jackson2ExactValues.class.getClassLoader());
			if (mapper.isEnabled(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS) && sqlDate != null) {
				// Its text is written in the JVM's zone, and read in the mapper's
				mapper.configOverride(sqlDate).setFormat(JsonFormat.Value.forShape(JsonFormat.Shape.NUMBER));
			}
			mapper.disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS);
		}
		else if (mapper.getDateFormat() instanceof SimpleDateFormat own && own.getClass() == SimpleDateFormat.class) {
			boolean numbers = mapper.isEnabled(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS);
			mapper.setDateFormat(new IsoReadingFormat(own))
				.configure(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS, numbers);
		}
		if (mapper.isEnabled(SerializationFeature.WRAP_ROOT_VALUE) != mapper
			.isEnabled(DeserializationFeature.UNWRAP_ROOT_VALUE)) {
			mapper.disable(SerializationFeature.WRAP_ROOT_VALUE).disable(DeserializationFeature.UNWRAP_ROOT_VALUE);
		}
		return mapper.registerModule(module(mapper));
	}

	@SuppressWarnings("unchecked")
	private static SimpleModule module(ObjectMapper mapper) {
		SimpleModule module = new SimpleModule("macula-gossip-exact").addAbstractTypeMapping(Set.class,
				LinkedHashSet.class);
		if (!mapper.isEnabled(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)) {
			module.addDeserializer(Number.class, (JsonDeserializer<Number>) (JsonDeserializer<?>) new ExactNumber());
		}
		if (mapper.getDeserializationConfig().hasExplicitTimeZone()) {
			module.setDeserializerModifier(new Regions());
		}
		return module;
	}

	private static final class EnumLabels extends DeserializationProblemHandler {

		@Override
		public Object handleWeirdStringValue(DeserializationContext context, Class<?> type, String text,
				String failure) {
			return Objects.requireNonNullElse(ExactForms.constant(type, text), NOT_HANDLED);
		}

		@Override
		public Object handleWeirdKey(DeserializationContext context, Class<?> type, String text, String failure) {
			return handleWeirdStringValue(context, type, text, failure);
		}

	}

	@SuppressWarnings("serial")
	private static final class ExactNumber extends NumberDeserializers.NumberDeserializer {

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
			return (parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT) && !parser.isNaN())
					? ExactForms.number(parser.getText()) : super.deserialize(parser, context);
		}

	}

	@SuppressWarnings("serial")
	private static final class Regions extends BeanDeserializerModifier {

		@Override
		public JsonDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription description,
				JsonDeserializer<?> deserializer) {
			return (description.getBeanClass() != ZonedDateTime.class) ? deserializer : new InRegion(deserializer);
		}

	}

	@SuppressWarnings("serial")
	private static final class InRegion extends DelegatingDeserializer {

		InRegion(JsonDeserializer<?> delegate) {
			super(delegate);
		}

		@Override
		protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> delegate) {
			return new InRegion(delegate);
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
			return ExactForms.inRegion(super.deserialize(parser, context), context.getTimeZone());
		}

	}

}
