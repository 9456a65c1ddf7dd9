package io.macula.gossip.json;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;

/**
 * The Jackson 2 counterpart of {@code NamingModule}. Thread-safe.
 */
public final class Jackson2NamingModule extends SimpleModule {

	private final transient FieldNames names = new FieldNames();

	public Jackson2NamingModule() {
		super("macula-gossip-naming");
	}

	@Override
	public void setupModule(SetupContext context) {
		context.appendAnnotationIntrospector(new Aliases());
		context.addBeanDeserializerModifier(new Collector(this.names));
	}

	/**
	 * Check that a value was read from at least one field, if the JSON has any.
	 * @throws IllegalArgumentException if it was not
	 */
	public @Nullable Object checked(@Nullable Object value, byte[] json, ObjectMapper mapper) throws IOException {
		Set<String> accepted = this.names.of(value);
		if (accepted.isEmpty()) {
			return value;
		}
		try (JsonParser parser = mapper.createParser(json)) {
			if (parser.nextToken() != JsonToken.START_OBJECT || parser.nextToken() == JsonToken.END_OBJECT) {
				return value;
			}
			for (; parser.currentToken() != JsonToken.END_OBJECT; parser.nextToken()) {
				if (accepted.contains(parser.currentName())) {
					return value;
				}
				parser.nextToken();
				parser.skipChildren();
			}
		}
		throw FieldNames.noneMatches(value);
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

	private static final class Collector extends BeanDeserializerModifier {

		private final transient FieldNames names;

		Collector(FieldNames names) {
			this.names = names;
		}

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
				this.names.register(description.getBeanClass(), accepted);
			}
			Set<String> ignored = new HashSet<>(description.getIgnoredPropertyNames());
			Optional
				.ofNullable(config.getDefaultPropertyIgnorals(description.getBeanClass(), description.getClassInfo()))
				.ifPresent((ignorals) -> ignored.addAll(ignorals.getIgnored()));
			this.names.data()
				.register((builder.getBuildMethod() != null) ? builder.getBuildMethod().getRawType()
						: description.getBeanClass(), ignored);
			return builder;
		}

	}

}
