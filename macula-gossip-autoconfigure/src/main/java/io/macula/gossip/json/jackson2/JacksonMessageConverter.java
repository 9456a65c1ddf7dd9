package io.macula.gossip.json.jackson2;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Type;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.json.Derived;
import io.macula.gossip.json.JacksonFunction;
import io.macula.gossip.json.ReaderCache;
import io.macula.gossip.json.TreeCoercions;
import io.macula.gossip.json.TypeCheck;
import io.macula.gossip.message.TreeConverter;
import io.macula.gossip.support.conversion.CheckingConverter;
import io.macula.gossip.support.logging.LogText;
import org.jspecify.annotations.Nullable;

import org.springframework.util.function.SingletonSupplier;

/**
 * Converts messages to and from JSON and trees with Jackson 2. It uses copies of the
 * application's mapper, without default typing and without the settings that would change
 * a value, such as truncating a fraction to an integer.
 */
public final class JacksonMessageConverter implements GossipMessageConverter, TreeConverter, CheckingConverter {

	private static final DeserializationFeature[] EXACT_FIELDS = { DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
			DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
			DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
			DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES };

	private final Supplier<NamingModule> naming = SingletonSupplier.of(NamingModule::new);

	private final Supplier<ObjectMapper> mapper;

	/**
	 * Reads values that did not arrive as JSON. Their types are exact, so nothing is
	 * coerced.
	 */
	private final Supplier<ObjectWriter> writer;

	private final Supplier<ObjectMapper> valueMapper;

	private final Supplier<TreeWriter> treeWriter;

	private final Supplier<TreeReader> treeReader;

	private final TypeCheck check;

	private final ReaderCache<ObjectReader> strictReaders;

	private final ReaderCache<ObjectReader> lenientReaders;

	@SuppressWarnings("this-escape") // The suppliers run only after construction
	private JacksonMessageConverter(Supplier<@Nullable ObjectMapper> source) {
		this.mapper = new Derived<>(source, () -> createMapper(source.get(), ExactValues::apply));
		this.writer = new Derived<>(source, () -> ExactValues.writer(this.mapper.get()));
		this.valueMapper = new Derived<>(source, this::createValueMapper);
		this.strictReaders = new ReaderCache<>((type) -> reader(this.mapper.get(), type));
		this.lenientReaders = new ReaderCache<>((type) -> reader(this.mapper.get(), type, EXACT_FIELDS));
		this.check = new TypeCheck((type) -> new TypeDescriptions(this.mapper.get()).of(type));
		this.treeWriter = new Derived<>(source,
				() -> new TreeWriter(createMapper(source.get(), UnaryOperator.identity())));
		this.treeReader = new Derived<>(source,
				() -> new TreeReader(createMapper(source.get(), UnaryOperator.identity())));
	}

	/**
	 * Create a converter whose mapper need not exist yet.
	 * @param mapper returns the same mapper each time, or {@code null} for the default
	 * one; called for each conversion
	 * @return the converter
	 */
	public static JacksonMessageConverter of(Supplier<@Nullable ObjectMapper> mapper) {
		return new JacksonMessageConverter(mapper);
	}

	private ObjectMapper createMapper(@Nullable ObjectMapper applicationMapper, UnaryOperator<ObjectMapper> overrides) {
		ObjectMapper source = (applicationMapper != null
				&& JsonFactory.FORMAT_NAME_JSON.equals(applicationMapper.getFactory().getFormatName()))
						? applicationMapper : defaultMapper();
		ObjectMapper copy = overrides.apply(new MapperCopy(source))
			.deactivateDefaultTyping()
			.registerModule(this.naming.get())
			.disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
			.enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
		if (!copy.getDeserializationConfig().hasExplicitTimeZone()) {
			copy.disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE);
		}
		return new MapperCopy(copy).registerModule(
				new SimpleModule("macula-gossip-final-fields").setDeserializerModifier(new FinalFields(copy)));
	}

	private ObjectMapper createValueMapper() {
		ObjectMapper copy = new MapperCopy(this.mapper.get()).enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
			.registerModule(new SimpleModule("macula-gossip")
				.setDeserializerModifier(new Scalars(TreeCoercions.BYTES, TreeCoercions::refuseText)));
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
	public void check(Type type) {
		this.check.check(type);
	}

	@Override
	public void checkResponse(Type type) {
		this.check.checkResponse(type);
	}

	@Override
	public byte[] write(Object value) {
		return unchecked(this.writer.get()::writeValueAsBytes, value);
	}

	@Override
	public @Nullable Object read(byte[] json, Type type) {
		return read(this.strictReaders.get(type), json);
	}

	@Override
	public @Nullable Object readLeniently(byte[] json, Type type) {
		return read(this.lenientReaders.get(type), json);
	}

	@Override
	public @Nullable Object convert(Object value, Type type) {
		return read(reader(this.valueMapper.get(), type, EXACT_FIELDS), write(value));
	}

	@Override
	public @Nullable Object toTree(Object value) {
		return unchecked(this.treeWriter.get()::write, value);
	}

	@Override
	public @Nullable Object fromTree(Object tree, Type type) {
		Object value = unchecked((source) -> this.treeReader.get().read(source, type), tree);
		return this.naming.get().names().checked(value, TreeCoercions.fieldNames(tree));
	}

	private static ObjectReader reader(ObjectMapper mapper, Type type, DeserializationFeature... disabled) {
		return mapper.readerFor(mapper.constructType(type)).withoutFeatures(disabled);
	}

	private @Nullable Object read(ObjectReader reader, byte[] json) {
		return unchecked((source) -> this.naming.get().checked(reader.readValue(source), source, this.mapper.get()),
				json);
	}

	private static <S, T extends @Nullable Object> T unchecked(JacksonFunction<S, T> function, S source) {
		try {
			return function.apply(source);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(LogText.messageOf(ex), ex);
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
