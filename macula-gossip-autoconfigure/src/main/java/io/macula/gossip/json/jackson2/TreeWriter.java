package io.macula.gossip.json.jackson2;

import java.io.IOException;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.type.WritableTypeId;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.json.TreeKeys;
import io.macula.gossip.message.ErlangForms;
import org.jspecify.annotations.Nullable;

/**
 * Converts objects to trees with Jackson 2. The application's annotations and modules
 * apply. Its default naming and inclusion do not, because Elixir code matches on the
 * keys. Thread-safe.
 */
final class TreeWriter {

	private final ObjectMapper plain = new ObjectMapper();

	private final ObjectMapper mapper;

	TreeWriter(ObjectMapper copy) {
		this.mapper = copy.setPropertyNamingStrategy(new SnakeCase())
			.setDefaultPropertyInclusion(JsonInclude.Include.ALWAYS)
			.disable(SerializationFeature.WRAP_ROOT_VALUE, SerializationFeature.FAIL_ON_EMPTY_BEANS)
			.registerModule(terms());
	}

	static SimpleModule terms() {
		return new SimpleModule("macula-gossip-terms").addSerializer(Term.class, new Embedded())
			.addSerializer(Character.class, new Embedded())
			.addSerializer(char.class, new Embedded())
			.addKeySerializer(Term.class, new Key())
			.addKeySerializer(Number.class, new Key())
			.addKeySerializer(Boolean.class, new Key());
	}

	@Nullable Object write(Object value) throws IOException {
		Tokens tokens = new Tokens(this.mapper);
		this.mapper.writeValue(tokens, value);
		return tokens.keys.restore(this.plain.readValue(tokens.asParser(), Object.class));
	}

	private static final class Tokens extends TokenBuffer {

		private final TreeKeys keys = new TreeKeys();

		Tokens(ObjectMapper mapper) {
			super(mapper, false);
		}

		@Override
		public void writeFieldName(SerializableString name) throws IOException {
			writeFieldName(
					(currentValue() instanceof Map) ? name.getValue() : this.keys.nameOf(AtomTerm.of(name.getValue())));
		}

		@Override
		public WritableTypeId writeTypePrefix(WritableTypeId id) throws IOException {
			if (id.asProperty != null && id.include == WritableTypeId.Inclusion.METADATA_PROPERTY) {
				id.asProperty = this.keys.nameOf(AtomTerm.of(id.asProperty));
			}
			return super.writeTypePrefix(id);
		}

	}

	private static final class SnakeCase extends PropertyNamingStrategies.NamingBase {

		@Override
		public String translate(String name) {
			return ErlangForms.snakeCase(name);
		}

	}

	private static final class Embedded extends JsonSerializer<Object> {

		@Override
		public void serialize(Object value, JsonGenerator generator, SerializerProvider provider) throws IOException {
			generator.writeEmbeddedObject(value);
		}

	}

	private static final class Key extends JsonSerializer<Object> {

		@Override
		public void serialize(Object key, JsonGenerator generator, SerializerProvider provider) throws IOException {
			generator.writeFieldName((generator instanceof Tokens tokens) ? tokens.keys.nameOf(key) : key.toString());
		}

	}

}
