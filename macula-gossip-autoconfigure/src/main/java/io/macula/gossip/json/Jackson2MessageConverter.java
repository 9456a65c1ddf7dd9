package io.macula.gossip.json;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Type;
import java.util.function.Supplier;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.message.TreeConverter;
import io.macula.gossip.support.CheckingConverter;
import org.jspecify.annotations.Nullable;

import org.springframework.util.function.SingletonSupplier;

/**
 * The Jackson 2 counterpart of {@code JacksonMessageConverter}, with the same rules:
 * default typing is off, and fractions are not truncated to integers.
 */
public class Jackson2MessageConverter implements GossipMessageConverter, TreeConverter, CheckingConverter {

	private final Supplier<Jackson2NamingModule> naming = SingletonSupplier.of(Jackson2NamingModule::new);

	private final Supplier<ObjectMapper> mapper;

	/**
	 * Reads values that did not arrive as JSON. Their types are exact, so nothing is
	 * coerced.
	 */
	private final Supplier<ObjectMapper> valueMapper;

	private final Supplier<Jackson2TreeWriter> treeWriter;

	private final Supplier<Jackson2TreeReader> treeReader;

	private final Supplier<RoundTripCheck> check = SingletonSupplier
		.of(() -> new RoundTripCheck(this.naming.get().names().data(), this::write, this::readLeniently));

	/**
	 * Create a converter.
	 * @param applicationMapper the application's mapper, which is copied; ignored unless
	 * it writes JSON
	 */
	@SuppressWarnings("this-escape") // The suppliers run only after construction
	public Jackson2MessageConverter(@Nullable ObjectMapper applicationMapper) {
		// An application that sends no JSON need not build them
		this.mapper = SingletonSupplier.of(() -> createMapper(applicationMapper));
		this.valueMapper = SingletonSupplier.of(this::createValueMapper);
		this.treeWriter = SingletonSupplier.of(() -> new Jackson2TreeWriter(new MapperCopy(this.mapper.get())));
		this.treeReader = SingletonSupplier.of(() -> new Jackson2TreeReader(new MapperCopy(this.mapper.get())));
	}

	private ObjectMapper createMapper(@Nullable ObjectMapper applicationMapper) {
		ObjectMapper source = (applicationMapper != null
				&& JsonFactory.FORMAT_NAME_JSON.equals(applicationMapper.getFactory().getFormatName()))
						? applicationMapper : defaultMapper();
		return new MapperCopy(source).deactivateDefaultTyping()
			.registerModule(this.naming.get())
			.disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
			.enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
	}

	private ObjectMapper createValueMapper() {
		ObjectMapper copy = new MapperCopy(this.mapper.get()).enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
			.registerModule(new SimpleModule("macula-gossip").setDeserializerModifier(new Jackson2TextToBytesGuard()));
		return copy.setConfig(copy.getDeserializationConfig().without(MapperFeature.ALLOW_COERCION_OF_SCALARS));
	}

	/**
	 * Match Jackson 3's defaults, so that nodes with either version read each other's
	 * messages.
	 */
	private static ObjectMapper defaultMapper() {
		return JsonMapper.builder()
			.findAndAddModules()
			.disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS, SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS,
					SerializationFeature.FAIL_ON_EMPTY_BEANS)
			.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
			.build();
	}

	@Override
	public void check(Object value, byte[] json) {
		this.check.get().check(value, json);
	}

	@Override
	public byte[] write(Object value) {
		try {
			return this.mapper.get().writeValueAsBytes(value);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex.getMessage(), ex);
		}
	}

	@Override
	public @Nullable Object read(byte[] json, Type type) {
		return read(this.mapper.get(), json, type);
	}

	@Override
	public @Nullable Object readLeniently(byte[] json, Type type) {
		try {
			Object value = this.mapper.get()
				.readerFor(this.mapper.get().constructType(type))
				.withoutFeatures(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
						DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
						DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
						DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
				.readValue(json);
			return this.naming.get().checked(value, json, this.mapper.get());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex.getMessage(), ex);
		}
	}

	@Override
	public @Nullable Object convert(Object value, Type type) {
		return read(this.valueMapper.get(), write(value), type);
	}

	@Override
	public @Nullable Object toTree(Object value) {
		try {
			return this.treeWriter.get().write(value);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex.getMessage(), ex);
		}
	}

	@Override
	public @Nullable Object fromTree(Object tree, Type type) {
		try {
			return this.naming.get()
				.names()
				.checked(this.treeReader.get().read(tree, type), TreeCoercions.fieldNames(tree));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex.getMessage(), ex);
		}
	}

	private @Nullable Object read(ObjectMapper mapper, byte[] json, Type type) {
		try {
			return this.naming.get().checked(mapper.readValue(json, mapper.constructType(type)), json, mapper);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex.getMessage(), ex);
		}
	}

	/**
	 * {@link ObjectMapper#copy()} fails for an application's own subclass; the copy
	 * constructor does not.
	 */
	private static final class MapperCopy extends ObjectMapper {

		private MapperCopy(ObjectMapper source) {
			super(source);
		}

	}

}
