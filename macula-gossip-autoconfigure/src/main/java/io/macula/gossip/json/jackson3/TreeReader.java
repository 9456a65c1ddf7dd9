package io.macula.gossip.json.jackson3;

import java.lang.reflect.Type;

import io.macula.gossip.json.TreeCoercions;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.util.TokenBuffer;

/**
 * Converts trees to objects with Jackson 3. Thread-safe.
 */
final class TreeReader {

	private final JsonMapper plain = JsonMapper.builder().addModule(TreeWriter.terms()).build();

	private final JsonMapper mapper;

	TreeReader(JsonMapper mapper) {
		this.mapper = mapper.rebuild()
			.disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
			.enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
			.enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
			.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.UNWRAP_ROOT_VALUE)
			.addHandler(new RefusedValues())
			.addModule(new SimpleModule("macula-gossip-trees")
				.setDeserializerModifier(new Scalars(TreeCoercions.SCALARS, TreeCoercions::scalar)))
			.addModule(new SimpleModule("macula-gossip-tables").setDeserializerModifier(new HashTables()))
			.build();
	}

	@Nullable Object read(Object tree, Type type) {
		return this.mapper.readValue(tokens(tree), this.mapper.constructType(type));
	}

	private TokenBuffer tokens(Object tree) {
		TokenBuffer tokens = TokenBuffer.forGeneration();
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
				JsonParser parser, String message) {
			if (token != JsonToken.START_ARRAY) {
				return NOT_HANDLED;
			}
			Object value = TreeCoercions.list(context.readValue(parser, Object.class), type.getRawClass());
			return context.readValue(tokens(value).asParserOnFirstToken(context), type);
		}

	}

}
