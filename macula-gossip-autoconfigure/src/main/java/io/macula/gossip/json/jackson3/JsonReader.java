package io.macula.gossip.json.jackson3;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.json.TypeCheck;
import io.macula.gossip.support.conversion.CheckingConverter;
import io.macula.gossip.support.logging.LogText;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.ConstructorDetector;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.util.ClassUtils;

/**
 * Reads with Jackson 3, and also sets final fields that have a getter, as Jackson 2 does.
 * They would otherwise keep the value of the receiver's initializer. A type that cannot
 * be read that way is read with the application's settings, and a warning. Thread-safe.
 */
public final class JsonReader {

	private static final Log logger = LogFactory.getLog(GossipMessageConverter.class);

	private final List<JsonMapper> mappers;

	private final Set<String> reported = ConcurrentHashMap.newKeySet();

	private JsonReader(JsonMapper... mappers) {
		this.mappers = List.of(mappers);
	}

	static JsonReader of(JsonMapper mapper) {
		return new JsonReader(withFinalFields(mapper).build(), mapper);
	}

	/**
	 * Return a reader that also tries a no-argument constructor. Jackson prefers a public
	 * one with arguments, which for a Spring event needs the source that is not sent.
	 */
	public static JsonReader forSpringEvents(JsonMapper mapper) {
		return new JsonReader(withFinalFields(mapper).build(),
				withFinalFields(mapper)
					.constructorDetector(ConstructorDetector.DEFAULT.withAllowImplicitWithDefaultConstructor(false))
					.build(),
				mapper);
	}

	/**
	 * Copy a mapper so that it reads a time with its offset, and not in UTC. A mapper
	 * that has a time zone writes and reads in that zone.
	 */
	static JsonMapper.Builder keepingOffsets(JsonMapper mapper) {
		return mapper.deserializationConfig().hasExplicitTimeZone() ? mapper.rebuild()
				: mapper.rebuild().disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE);
	}

	private static JsonMapper.Builder withFinalFields(JsonMapper mapper) {
		JsonMapper setting = mapper.rebuild().enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS).build();
		return setting.rebuild()
			.addModule(
					new SimpleModule("macula-gossip-final-fields").setDeserializerModifier(new FinalFields(setting)));
	}

	/**
	 * Return a check of the types that are read this way. It uses the last mapper that
	 * sets final fields.
	 */
	public CheckingConverter newCheck() {
		return typeCheck();
	}

	private TypeCheck typeCheck() {
		int last = this.mappers.size() - 1;
		return new TypeCheck(new TypeDescriptions(this.mappers.get(last - 1),
				!this.mappers.get(last).isEnabled(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS))::of);
	}

	/**
	 * Return the result of the first mapper that succeeds.
	 * @throws JacksonException if none does
	 */
	public <T> T read(Function<JsonMapper, T> read) {
		int last = this.mappers.size() - 1;
		JacksonException failure = null;
		for (int i = 0; i < last; i++) {
			try {
				return read.apply(this.mappers.get(i));
			}
			catch (JacksonException ex) {
				failure = ex;
			}
		}
		T value = read.apply(this.mappers.get(last));
		String type = String.valueOf(ClassUtils.getDescriptiveType(value));
		if (this.reported.add(type)) {
			String message = "The final fields in a received %s keep this instance's own values, because one of them cannot be read. Mark a field that need not travel with @JsonIgnore, or give it a type that Jackson can read. The cause is logged at level DEBUG."
				.formatted(type);
			// A sender that has the same class has warned already
			if (value != null && typeCheck().warnsOfFinalFields(value.getClass())) {
				logger.info(message);
			}
			else {
				logger.warn(message);
			}
			logger.debug("Failed to read the final fields of " + type,
					(failure != null) ? LogText.sanitizeMessages(failure) : null);
		}
		return value;
	}

}
