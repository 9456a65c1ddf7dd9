package io.macula.gossip.json.jackson2;

import java.io.IOException;
import java.text.SimpleDateFormat;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.EnumFeature;
import com.fasterxml.jackson.databind.cfg.MutableConfigOverride;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.NumberDeserializers;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.std.NullSerializer;
import io.macula.gossip.json.DateForms;
import io.macula.gossip.json.ExactForms;
import io.macula.gossip.json.IsoReadingFormat;
import io.macula.gossip.json.OmittedNulls;
import org.jspecify.annotations.Nullable;

/**
 * Undoes the settings and defaults of Jackson 2 that change a value on its way. The
 * application's modules, mix-ins and naming stay.
 */
final class ExactValues {

	private ExactValues() {
	}

	/**
	 * Change a copy of the application's mapper.
	 */
	static ObjectMapper apply(ObjectMapper mapper) {
		SerializationConfig config = mapper.getSerializationConfig();
		mapper.disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
			.setDefaultPropertyInclusion(OmittedNulls.atMost(config.getDefaultPropertyInclusion()))
			.addHandler(new EnumLabels());
		if (config.getDateFormat() instanceof SimpleDateFormat own && own.getClass() == SimpleDateFormat.class) {
			mapper.setDateFormat(new IsoReadingFormat(own));
		}
		if (config.hasExplicitTimeZone()) {
			MutableConfigOverride instant = mapper.configOverride(Instant.class);
			instant.setFormat(ExactForms.inZone(instant.getFormat(), config.getTimeZone()));
		}
		ExactForms.reset(SerializationFeature.values(), SerializationFeature::enabledByDefault, mapper::configure);
		ExactForms.reset(EnumFeature.values(), EnumFeature::enabledByDefault, mapper::configure);
		if (!mapper.isEnabled(SerializationFeature.WRITE_DATE_TIMESTAMPS_AS_NANOSECONDS)) {
			mapper.disable(DeserializationFeature.READ_DATE_TIMESTAMPS_AS_NANOSECONDS);
		}
		if (mapper.isEnabled(SerializationFeature.WRAP_ROOT_VALUE) != mapper
			.isEnabled(DeserializationFeature.UNWRAP_ROOT_VALUE)) {
			mapper.disable(SerializationFeature.WRAP_ROOT_VALUE).disable(DeserializationFeature.UNWRAP_ROOT_VALUE);
		}
		return mapper.registerModule(module(mapper))
			.registerModule(ExactDates
				.module((type) -> DateForms.readsMillis(mapper.readerFor(type).withRootName("")::readValue)));
	}

	/**
	 * Return a writer without the generator's settings, which a mapper has in its
	 * factory.
	 */
	static ObjectWriter writer(ObjectMapper mapper) {
		ObjectWriter[] writer = { mapper.writer() };
		ExactForms.reset(JsonGenerator.Feature.values(), JsonGenerator.Feature::enabledByDefault,
				(feature, on) -> writer[0] = on ? writer[0].with(feature) : writer[0].without(feature));
		JsonGenerator.Feature quoted = JsonWriteFeature.WRITE_NAN_AS_STRINGS.mappedFeature();
		boolean bare = !mapper.isEnabled(quoted)
				&& mapper.isEnabled(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS.mappedFeature());
		return bare ? writer[0].without(quoted) : writer[0];
	}

	@SuppressWarnings("unchecked")
	private static SimpleModule module(ObjectMapper mapper) {
		SimpleModule module = new SimpleModule("macula-gossip-exact")
			.addAbstractTypeMapping(Set.class, LinkedHashSet.class)
			.setSerializerModifier(new Nulls());
		if (!mapper.isEnabled(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)) {
			module.addDeserializer(Number.class, (JsonDeserializer<Number>) (JsonDeserializer<?>) new ExactNumber());
		}
		if (mapper.getDeserializationConfig().hasExplicitTimeZone()) {
			module.setDeserializerModifier(new Regions());
		}
		return module;
	}

	@SuppressWarnings("serial")
	private static final class Nulls extends BeanSerializerModifier {

		@Override
		public List<BeanPropertyWriter> changeProperties(SerializationConfig config, BeanDescription description,
				List<BeanPropertyWriter> writers) {
			AnnotationIntrospector annotations = config.getAnnotationIntrospector();
			List<BeanPropertyWriter> omitting = writers.stream()
				.filter((writer) -> writer.willSuppressNulls() && !writer.hasNullSerializer() && !writer.isVirtual()
						&& !OmittedNulls.isSet(annotations.findPropertyInclusion(writer.getMember())))
				.toList();
			if (!omitting.isEmpty()
					&& !OmittedNulls.isSet(annotations.findPropertyInclusion(description.getClassInfo()))) {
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
