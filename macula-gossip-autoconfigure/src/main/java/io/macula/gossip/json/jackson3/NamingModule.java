package io.macula.gossip.json.jackson3;

import java.util.ArrayList;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.macula.gossip.json.FieldNames;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.core.ResolvableType;

/**
 * Lets Jackson read a field under any standard naming strategy, because each node writes
 * with its own. It also detects JSON that has none of a type's fields, which would
 * otherwise become an object of nulls and zeros. Thread-safe.
 */
public final class NamingModule extends SimpleModule {

	private final transient FieldNames names = new FieldNames();

	public NamingModule() {
		super("macula-gossip-naming");
	}

	@Override
	public void setupModule(SetupContext context) {
		context.appendAnnotationIntrospector(new Aliases());
		context.addDeserializerModifier(new Collector());
	}

	/**
	 * Check that a value was read from at least one field, if the JSON has any.
	 * @throws IllegalArgumentException if it was not
	 */
	public @Nullable Object checked(@Nullable Object value, byte[] json, ObjectMapper mapper) {
		if (value == null || !this.names.needsParsing(value, json)) {
			return value;
		}
		String last = null;
		try (JsonParser parser = mapper.createParser(json)) {
			parser.nextToken();
			while (!this.names.accepts(value, last) && parser.nextToken() == JsonToken.PROPERTY_NAME) {
				last = parser.currentName();
				parser.nextToken();
				parser.skipChildren();
			}
		}
		return this.names.checkedAt(value, last);
	}

	FieldNames names() {
		return this.names;
	}

	private static final class Aliases extends NopAnnotationIntrospector {

		@Override
		public @Nullable List<PropertyName> findPropertyAliases(MapperConfig<?> config, Annotated annotated) {
			JsonProperty explicit = annotated.getAnnotation(JsonProperty.class);
			if (!(annotated instanceof AnnotatedMember member) || (explicit != null && !explicit.value().isEmpty())) {
				return null;
			}
			int index = (member instanceof AnnotatedParameter parameter) ? parameter.getIndex() : -1;
			return FieldNames.spellings(member.getMember(), index).stream().map(PropertyName::new).toList();
		}

		/**
		 * The getter of {@code ResolvableTypeProvider} is not data.
		 */
		@Override
		public @Nullable Boolean isIgnorableType(MapperConfig<?> config, AnnotatedClass type) {
			return (type.getRawType() == ResolvableType.class) ? Boolean.TRUE : null;
		}

	}

	private final class Collector extends ValueDeserializerModifier {

		@Override
		public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription.Supplier description,
				BeanDeserializerBuilder builder) {
			AnnotationIntrospector annotations = config.getAnnotationIntrospector();
			boolean byField = builder.getAnySetter() == null && !config.useRootWrapping()
					&& !builder.getValueInstantiator().canCreateUsingDelegate()
					&& annotations.findPolymorphicTypeInfo(config, description.getClassInfo()) == null;
			List<String> accepted = new ArrayList<>();
			for (SettableBeanProperty property : (Iterable<SettableBeanProperty>) builder::getProperties) {
				accepted.add(property.getName());
				property.findAliases(config).forEach((alias) -> accepted.add(alias.getSimpleName()));
				byField &= property.getMember() == null
						|| annotations.findUnwrappingNameTransformer(config, property.getMember()) == null;
			}
			if (byField) {
				NamingModule.this.names.register(description.getBeanClass(), accepted);
			}
			return builder;
		}

	}

}
