package io.macula.gossip.json.jackson2;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.macula.gossip.json.FieldNames;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;

/**
 * Lets Jackson 2 read a field under any standard naming strategy, because each node
 * writes with its own. It also detects JSON that has none of a type's fields, which would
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
		context.addBeanDeserializerModifier(new Collector());
	}

	/**
	 * Check that a value was read from at least one field, if the JSON has any.
	 * @throws IllegalArgumentException if it was not
	 */
	public @Nullable Object checked(@Nullable Object value, byte[] json, ObjectMapper mapper) throws IOException {
		if (value == null || !this.names.needsParsing(value, json)) {
			return value;
		}
		String last = null;
		try (JsonParser parser = mapper.createParser(json)) {
			parser.nextToken();
			while (!this.names.accepts(value, last) && parser.nextToken() == JsonToken.FIELD_NAME) {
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
		public @Nullable List<PropertyName> findPropertyAliases(Annotated annotated) {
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
		public @Nullable Boolean isIgnorableType(AnnotatedClass type) {
			return (type.getRawType() == ResolvableType.class) ? Boolean.TRUE : null;
		}

	}

	private final class Collector extends BeanDeserializerModifier {

		@Override
		public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription description,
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
						|| annotations.findUnwrappingNameTransformer(property.getMember()) == null;
			}
			if (byField) {
				NamingModule.this.names.register(description.getBeanClass(), accepted);
			}
			return builder;
		}

	}

}
