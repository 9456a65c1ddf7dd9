package io.macula.gossip.json.jackson3;

import java.util.Map;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.json.TreeKeys;
import io.macula.gossip.message.ErlangForms;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.SerializableString;
import tools.jackson.core.type.WritableTypeId;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.util.TokenBuffer;

/**
 * Converts objects to trees with Jackson 3. The application's annotations and modules
 * apply. Its default naming and inclusion do not, because Elixir code matches on the
 * keys. Thread-safe.
 */
final class TreeWriter {

	private final JsonMapper plain = new JsonMapper();

	private final JsonMapper mapper;

	TreeWriter(JsonMapper mapper) {
		this.mapper = mapper.rebuild()
			.propertyNamingStrategy(new SnakeCase())
			.changeDefaultPropertyInclusion(
					(inclusion) -> JsonInclude.Value.construct(JsonInclude.Include.ALWAYS, JsonInclude.Include.ALWAYS))
			.disable(SerializationFeature.WRAP_ROOT_VALUE, SerializationFeature.FAIL_ON_EMPTY_BEANS)
			.addModule(terms())
			.build();
	}

	/**
	 * Return a module that passes on what has a term but no JSON form.
	 */
	static SimpleModule terms() {
		return new SimpleModule("macula-gossip-terms").addSerializer(Term.class, new Embedded())
			.addSerializer(Character.class, new Embedded())
			.addSerializer(char.class, new Embedded())
			.addKeySerializer(Term.class, new Key())
			.addKeySerializer(Number.class, new Key())
			.addKeySerializer(Boolean.class, new Key());
	}

	@Nullable Object write(Object value) {
		Tokens tokens = new Tokens();
		this.mapper.writeValue(tokens, value);
		return tokens.keys.restore(this.plain.readValue(tokens, Object.class));
	}

	private static final class Tokens extends TokenBuffer {

		private final TreeKeys keys = new TreeKeys();

		Tokens() {
			// Without a context, an object that a serializer writes whole stays embedded
			super(null, false);
		}

		/**
		 * Jackson passes declared names in this form, and names from data as strings.
		 */
		@Override
		public JsonGenerator writeName(SerializableString name) {
			return writeName(
					(currentValue() instanceof Map) ? name.getValue() : this.keys.nameOf(AtomTerm.of(name.getValue())));
		}

		@Override
		public WritableTypeId writeTypePrefix(WritableTypeId id) {
			if (id.asProperty != null && id.include == WritableTypeId.Inclusion.METADATA_PROPERTY) {
				id.asProperty = this.keys.nameOf(AtomTerm.of(id.asProperty));
			}
			return super.writeTypePrefix(id);
		}

	}

	private static final class SnakeCase extends PropertyNamingStrategies.NamingBase {

		@Override
		protected String translate(String name) {
			return ErlangForms.snakeCase(name);
		}

	}

	private static final class Embedded extends ValueSerializer<Object> {

		@Override
		public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
			generator.writeEmbeddedObject(value);
		}

	}

	private static final class Key extends ValueSerializer<Object> {

		@Override
		public void serialize(Object key, JsonGenerator generator, SerializationContext context) {
			generator.writeName((generator instanceof Tokens tokens) ? tokens.keys.nameOf(key) : key.toString());
		}

	}

}
