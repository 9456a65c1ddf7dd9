package io.macula.gossip.json;

import java.util.List;
import java.util.function.Function;

import io.macula.gossip.support.CheckingConverter;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.ConstructorDetector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/**
 * Reads with Jackson 3, and also sets final fields that have a getter, as Jackson 2 does.
 * They would otherwise keep the value of the receiver's initializer. A type that cannot
 * be read that way is read with the application's settings. Thread-safe.
 */
public final class JsonReader {

	private final List<JsonMapper> mappers;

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
		return new TypeCheck(new TypeDescriptions(this.mappers.get(this.mappers.size() - 2))::of);
	}

	/**
	 * Return the result of the first mapper that succeeds.
	 * @throws JacksonException if none does
	 */
	public <T> T read(Function<JsonMapper, T> read) {
		for (int i = 0;; i++) {
			try {
				return read.apply(this.mappers.get(i));
			}
			catch (JacksonException ex) {
				if (i == this.mappers.size() - 1) {
					throw ex;
				}
			}
		}
	}

}
