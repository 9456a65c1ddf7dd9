package io.macula.gossip.json.jackson3;

import java.text.SimpleDateFormat;
import java.time.Instant;
import java.time.Month;
import java.time.ZonedDateTime;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import io.macula.gossip.json.DateForms;
import io.macula.gossip.json.ExactForms;
import io.macula.gossip.json.IsoReadingFormat;
import io.macula.gossip.json.OmittedNulls;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.jdk.NumberDeserializers;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.ext.javatime.ser.MonthSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.std.NullSerializer;

/**
 * Undoes the settings and defaults of Jackson 3 that change a value on its way. The
 * application's modules, mix-ins and naming stay. The previous release can read all that
 * the resulting mapper writes.
 */
public final class ExactValues {

	private ExactValues() {
	}

	/**
	 * Copy a mapper.
	 */
	public static JsonMapper.Builder of(JsonMapper source) {
		SerializationConfig config = source.serializationConfig();
		JsonMapper.Builder mapper = source.rebuild()
			.changeDefaultPropertyInclusion(OmittedNulls::atMost)
			.addHandler(new EnumLabels());
		if (config.getDateFormat() instanceof SimpleDateFormat own && own.getClass() == SimpleDateFormat.class) {
			mapper.defaultDateFormat(new IsoReadingFormat(own));
		}
		if (config.hasExplicitTimeZone()) {
			mapper.withConfigOverride(Instant.class,
					(instant) -> instant.setFormat(ExactForms.inZone(instant.getFormat(), config.getTimeZone())));
		}
		ExactForms.reset(SerializationFeature.values(), SerializationFeature::enabledByDefault, mapper::configure);
		ExactForms.reset(DateTimeFeature.values(), DateTimeFeature::enabledByDefault, mapper::configure);
		ExactForms.reset(EnumFeature.values(), EnumFeature::enabledByDefault, mapper::configure);
		ExactForms.reset(JsonWriteFeature.values(), JsonWriteFeature::enabledByDefault, mapper::configure);
		ExactForms.reset(StreamWriteFeature.values(), StreamWriteFeature::enabledByDefault, mapper::configure);
		if (source.isEnabled(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)) {
			mapper.configure(JsonWriteFeature.WRITE_NAN_AS_STRINGS,
					source.isEnabled(JsonWriteFeature.WRITE_NAN_AS_STRINGS));
		}
		// An annotation may still write a time as a number
		if (!source.isEnabled(DateTimeFeature.WRITE_DATE_TIMESTAMPS_AS_NANOSECONDS)) {
			mapper.disable(DateTimeFeature.READ_DATE_TIMESTAMPS_AS_NANOSECONDS);
		}
		if (source.isEnabled(SerializationFeature.WRAP_ROOT_VALUE) != source
			.isEnabled(DeserializationFeature.UNWRAP_ROOT_VALUE)) {
			mapper.disable(SerializationFeature.WRAP_ROOT_VALUE).disable(DeserializationFeature.UNWRAP_ROOT_VALUE);
		}
		return mapper.addModule(module(source))
			.addModule(new SimpleModule("macula-gossip-nulls").setSerializerModifier(new Nulls()))
			.addModule(ExactDates.module((type) -> readsMillis(source, type)));
	}

	private static boolean readsMillis(JsonMapper source, Class<?> type) {
		JsonMapper plain = source.rebuild().deactivateDefaultTyping().build();
		return DateForms.readsMillis(plain.readerFor(type).withRootName("")::readValue);
	}

	@SuppressWarnings("unchecked")
	private static SimpleModule module(JsonMapper source) {
		SimpleModule module = new SimpleModule("macula-gossip-exact")
			.addAbstractTypeMapping(Set.class, LinkedHashSet.class)
			.setSerializerModifier(new MonthNames());
		if (!source.isEnabled(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)) {
			module.addDeserializer(Number.class, (ValueDeserializer<Number>) (ValueDeserializer<?>) new ExactNumber());
		}
		if (source.deserializationConfig().hasExplicitTimeZone()) {
			module.setDeserializerModifier(new Regions());
		}
		return module;
	}

	@SuppressWarnings("serial")
	private static final class Nulls extends ValueSerializerModifier {

		@Override
		public List<BeanPropertyWriter> changeProperties(SerializationConfig config,
				BeanDescription.Supplier description, List<BeanPropertyWriter> writers) {
			AnnotationIntrospector annotations = config.getAnnotationIntrospector();
			List<BeanPropertyWriter> omitting = writers.stream()
				.filter((writer) -> writer.willSuppressNulls() && !writer.hasNullSerializer() && !writer.isVirtual()
						&& !OmittedNulls.isSet(annotations.findPropertyInclusion(config, writer.getMember())))
				.toList();
			if (!omitting.isEmpty()
					&& !OmittedNulls.isSet(annotations.findPropertyInclusion(config, description.getClassInfo()))) {
				OmittedNulls nulls = new OmittedNulls(description.getBeanClass());
				for (BeanPropertyWriter writer : omitting) {
					writer.fixAccess(config);
					if (nulls.mayHaveInitialValue(writer.getMember()::getValue)) {
						writer.assignNullSerializer(NullSerializer.instance);
					}
				}
			}
			return writers;
		}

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

	private static final class ExactNumber extends NumberDeserializers.NumberDeserializer {

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) {
			return (parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT) && !parser.isNaN())
					? ExactForms.number(parser.getString()) : super.deserialize(parser, context);
		}

	}

	@SuppressWarnings("serial")
	private static final class Regions extends ValueDeserializerModifier {

		@Override
		public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config,
				BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
			return (description.getBeanClass() != ZonedDateTime.class) ? deserializer : new InRegion(deserializer);
		}

	}

	private static final class InRegion extends DelegatingDeserializer {

		InRegion(ValueDeserializer<?> delegate) {
			super(delegate);
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
			return new InRegion(delegate);
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
			return ExactForms.inRegion(super.deserialize(parser, context), context.getTimeZone());
		}

	}

	@SuppressWarnings("serial")
	private static final class MonthNames extends ValueSerializerModifier {

		@Override
		public ValueSerializer<?> modifySerializer(SerializationConfig config, BeanDescription.Supplier description,
				ValueSerializer<?> serializer) {
			return (serializer instanceof MonthSerializer numeric) ? new MonthName(numeric) : serializer;
		}

	}

	/**
	 * Jackson 2 reads a number as an ordinal, and both versions read the name.
	 */
	private static final class MonthName extends ValueSerializer<Month> {

		private final MonthSerializer formatted;

		MonthName(MonthSerializer formatted) {
			this.formatted = formatted;
		}

		@Override
		public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
			boolean pattern = property != null
					&& property.findPropertyFormat(context.getConfig(), Month.class).hasPattern();
			return pattern ? this.formatted.createContextual(context, property) : this;
		}

		@Override
		public void serialize(Month month, JsonGenerator generator, SerializationContext context) {
			generator.writeString(month.name());
		}

	}

}
