package io.macula.gossip.json.jackson2;

import java.io.IOException;
import java.lang.reflect.Type;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.macula.gossip.json.TreeCoercions;
import org.jspecify.annotations.Nullable;

/**
 * Converts trees to objects with Jackson 2. Thread-safe.
 */
final class TreeReader {

	private final ObjectMapper plain = new ObjectMapper().registerModule(TreeWriter.terms());

	private final ObjectMapper mapper;

	TreeReader(ObjectMapper copy) {
		copy.enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
			.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.UNWRAP_ROOT_VALUE)
			.addHandler(new RefusedValues())
			.registerModule(new SimpleModule("macula-gossip-tables").setDeserializerModifier(new HashTables()))
			.registerModule(new SimpleModule("macula-gossip-trees")
				.setDeserializerModifier(new Scalars(TreeCoercions.SCALARS, TreeCoercions::scalar)));
		this.mapper = copy.setConfig(copy.getDeserializationConfig()
			.without(MapperFeature.ALLOW_COERCION_OF_SCALARS)
			.with(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS));
	}

	@Nullable Object read(Object tree, Type type) throws IOException {
		return this.mapper.readValue(tokens(tree).asParser(), this.mapper.constructType(type));
	}

	private TokenBuffer tokens(Object tree) throws IOException {
		TokenBuffer tokens = new TokenBuffer(this.mapper, false);
		this.plain.writeValue(tokens, tree);
		return tokens;
	}

	private final class RefusedValues extends DeserializationProblemHandler {

		@Override
		public Object handleWeirdStringValue(DeserializationContext context, Class<?> type, String text,
				String message) {
			return TreeCoercions.naiveTime(text, type).orElse(NOT_HANDLED);
		}

		@Override
		public @Nullable Object handleUnexpectedToken(DeserializationContext context, JavaType type, JsonToken token,
				JsonParser parser, String message) throws IOException {
			if (token != JsonToken.START_ARRAY) {
				return NOT_HANDLED;
			}
			Object value = TreeCoercions.list(context.readValue(parser, Object.class), type.getRawClass());
			return context.readValue(tokens(value).asParserOnFirstToken(), type);
		}

	}

}
