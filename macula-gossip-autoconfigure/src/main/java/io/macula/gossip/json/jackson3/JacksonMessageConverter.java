package io.macula.gossip.json.jackson3;

import java.lang.reflect.Type;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.json.Derived;
import io.macula.gossip.json.ReaderCache;
import io.macula.gossip.json.TreeCoercions;
import io.macula.gossip.message.TreeConverter;
import io.macula.gossip.support.conversion.CheckingConverter;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.util.function.SingletonSupplier;

/**
 * Converts messages to and from JSON and trees with Jackson 3. It uses copies of the
 * application's mapper, without default typing and without the settings that would change
 * a value, such as truncating a fraction to an integer.
 */
public final class JacksonMessageConverter implements GossipMessageConverter, TreeConverter, CheckingConverter {

	private static final DeserializationFeature[] EXACT_FIELDS = { DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
			DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
			DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
			DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES };

	private final Supplier<NamingModule> naming = SingletonSupplier.of(NamingModule::new);

	private final Supplier<JsonMapper> mapper;

	/**
	 * Reads values that did not arrive as JSON. Their types are exact, so text is not
	 * coerced to bytes or numbers, nor numbers to enum constants.
	 */
	private final Supplier<JsonReader> valueReader;

	private final Supplier<JsonReader> reader;

	private final Supplier<CheckingConverter> check;

	private final Supplier<TreeWriter> treeWriter;

	private final Supplier<TreeReader> treeReader;

	private final Map<JsonMapper, ReaderCache<ObjectReader>> strictReaders = new ConcurrentHashMap<>();

	private final Map<JsonMapper, ReaderCache<ObjectReader>> lenientReaders = new ConcurrentHashMap<>();

	@SuppressWarnings("this-escape") // The suppliers run only after construction
	private JacksonMessageConverter(Supplier<JsonMapper> source) {
		this.mapper = new Derived<>(source, () -> restricted(ExactValues.of(source.get())));
		// Elixir code gets the forms of the application's own mapper
		Supplier<JsonMapper> trees = new Derived<>(source, () -> restricted(JsonReader.keepingOffsets(source.get())));
		this.reader = new Derived<>(source, () -> JsonReader.of(this.mapper.get()));
		this.valueReader = new Derived<>(source,
				() -> JsonReader.of(this.mapper.get()
					.rebuild()
					.disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
					.enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
					.addModule(new SimpleModule("macula-gossip")
						.setDeserializerModifier(new Scalars(TreeCoercions.BYTES, TreeCoercions::refuseText)))
					.build()));
		this.check = new Derived<>(source, () -> this.reader.get().newCheck());
		this.treeWriter = new Derived<>(source, () -> new TreeWriter(trees.get()));
		this.treeReader = new Derived<>(source, () -> new TreeReader(trees.get()));
	}

	/**
	 * Create a converter whose mapper need not exist yet.
	 * @param mapper returns the same mapper each time; called for each conversion
	 * @return the converter
	 */
	public static JacksonMessageConverter of(Supplier<JsonMapper> mapper) {
		return new JacksonMessageConverter(mapper);
	}

	private JsonMapper restricted(JsonMapper.Builder mapper) {
		// Default typing would let a message choose which classes to instantiate
		return mapper.deactivateDefaultTyping()
			.disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
			.addModule(this.naming.get())
			.build();
	}

	@Override
	public byte[] write(Object value) {
		return this.mapper.get().writeValueAsBytes(value);
	}

	@Override
	public void check(Type type) {
		this.check.get().check(type);
	}

	@Override
	public void checkResponse(Type type) {
		this.check.get().checkResponse(type);
	}

	@Override
	public @Nullable Object read(byte[] json, Type type) {
		return read(this.reader.get(), json, type, false);
	}

	@Override
	public @Nullable Object readLeniently(byte[] json, Type type) {
		return read(this.reader.get(), json, type, true);
	}

	@Override
	public @Nullable Object convert(Object value, Type type) {
		return read(this.valueReader.get(), write(value), type, true);
	}

	@Override
	public @Nullable Object toTree(Object value) {
		return this.treeWriter.get().write(value);
	}

	@Override
	public @Nullable Object fromTree(Object tree, Type type) {
		return this.naming.get()
			.names()
			.checked(this.treeReader.get().read(tree, type), TreeCoercions.fieldNames(tree));
	}

	private @Nullable Object read(JsonReader reader, byte[] json, Type type, boolean lenient) {
		Object value = reader.read((mapper) -> readers(mapper, lenient).get(type).readValue(json));
		return this.naming.get().checked(value, json, this.mapper.get());
	}

	private ReaderCache<ObjectReader> readers(JsonMapper mapper, boolean lenient) {
		return lenient
				? this.lenientReaders.computeIfAbsent(mapper,
						(key) -> new ReaderCache<>(
								(type) -> key.readerFor(key.constructType(type)).withoutFeatures(EXACT_FIELDS)))
				: this.strictReaders.computeIfAbsent(mapper,
						(key) -> new ReaderCache<>((type) -> key.readerFor(key.constructType(type))));
	}

}
