package io.macula.gossip.json.jackson3;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.macula.gossip.json.TypeCheck;
import io.macula.gossip.json.TypeDescription;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.CreatorProperty;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.ser.impl.UnknownSerializer;
import tools.jackson.databind.ser.jdk.JDKKeySerializers;

import org.springframework.core.ResolvableType;

/**
 * Describes types for the {@link TypeCheck} with Jackson 3. A container stands for its
 * elements.
 */
final class TypeDescriptions {

	private final ObjectMapper mapper;

	private final boolean skipsFinalFields;

	TypeDescriptions(ObjectMapper mapper, boolean skipsFinalFields) {
		this.skipsFinalFields = skipsFinalFields;
		this.mapper = mapper;
	}

	@Nullable TypeDescription of(Type declared) {
		JavaType type = this.mapper.constructType(declared);

		SerializationContext writing = this.mapper._serializationContext();
		DeserializationContext reading = this.mapper._deserializationContext();
		if (type.isContainerType() && type.getRawClass().isAnnotationPresent(JsonDeserialize.class)) {
			return null;
		}
		if (type.isMapLikeType() && !isKey(type.getKeyType(), writing, reading)) {
			return TypeDescription.of(type.getKeyType().getRawClass(), TypeDescription.Obstacle.MAP_KEY);
		}
		if (type.getContentType() != null) {
			return of(type.getContentType());
		}
		ValueSerializer<?> serializer = writing.findValueSerializer(type);
		if (type.isThrowable()
				|| !(serializer instanceof BeanSerializerBase || serializer instanceof UnknownSerializer)) {
			return null;
		}
		Object reader;
		try {
			reader = reading.findNonContextualValueDeserializer(type);
			reading.findContextualValueDeserializer(type, null);
		}
		catch (InvalidDefinitionException ex) {
			List<TypeDescription.Property> properties = new ArrayList<>();
			serializer.properties()
				.forEachRemaining((property) -> properties.add(new TypeDescription.Property(List.of(property.getName()),
						property.getType(), false, isCustom(property.getMember()))));
			return TypeDescription.ofWritten(type.getRawClass(), properties);
		}
		catch (ArrayIndexOutOfBoundsException ex) {
			// Jackson 3.0 misplaces the aliases of a class from which it removes a
			// property
			return TypeDescription.of(type.getRawClass(), TypeDescription.Obstacle.JACKSON_3_0);
		}
		boolean polymorphic = reading.findTypeDeserializer(type) != null;
		if (reader instanceof AbstractDeserializer && !polymorphic) {
			return TypeDescription.of(type.getRawClass(), TypeDescription.Obstacle.ABSTRACT);
		}
		if (!(reader instanceof BeanDeserializer deserializer)) {
			return null;
		}
		Set<String> written = new HashSet<>();
		serializer.properties().forEachRemaining((property) -> written.add(property.getName()));
		List<TypeDescription.Property> read = new ArrayList<>();
		deserializer.properties()
			.forEachRemaining(
					(property) -> read.add(new TypeDescription.Property(
							Stream
								.concat(Stream.of(property.getFullName()),
										property.findAliases(reading.getConfig()).stream())
								.map(PropertyName::getSimpleName)
								.toList(),
							property.getType(), property instanceof CreatorProperty,
							isCustom(property.getMember())
									|| FinalFields.RawJson.class.isInstance(property.getValueDeserializer()),
							isSkippable(property.getMember()))));
		BeanDescription description = reading.introspectBeanDescription(type);
		// This collects the ignored names
		description.findProperties();
		Set<String> ignored = new HashSet<>(description.getIgnoredPropertyNames());
		writing.introspectBeanDescription(type)
			.findProperties()
			.stream()
			.filter(BeanPropertyDefinition::couldSerialize)
			.forEach((property) -> ignored.add(property.getName()));
		ValueInstantiator creators = deserializer.getValueInstantiator();
		boolean constructible = creators.canCreateUsingDefault() || creators.canCreateFromObjectWith()
				|| creators.canCreateUsingDelegate();
		return new TypeDescription(type.getRawClass(), constructible ? null : TypeDescription.Obstacle.NO_CONSTRUCTOR,
				polymorphic, written, ignored, read);
	}

	private boolean isSkippable(AnnotatedMember member) {
		return this.skipsFinalFields && member instanceof AnnotatedField field && Modifier.isFinal(field.getModifiers())
				&& !field.getAnnotated().isAnnotationPresent(JsonProperty.class);
	}

	private static boolean isKey(JavaType type, SerializationContext writing, DeserializationContext reading) {
		try {
			reading.findKeyDeserializer(type, null);
		}
		catch (InvalidDefinitionException ex) {
			return false;
		}
		return !(TypeDescription.hasGeneratedText(type.getRawClass())
				&& writing.findKeySerializer(type, null) instanceof JDKKeySerializers.Default);
	}

	private static boolean isCustom(AnnotatedMember member) {
		return hasCustomAnnotation(member) || member.getRawType() == ResolvableType.class
				|| member.getRawType().isAnnotationPresent(JsonIgnoreType.class);
	}

	/**
	 * Asks for each annotation, because Jackson 3.0 cannot list those of a member that
	 * has none.
	 */
	static boolean hasCustomAnnotation(AnnotatedMember member) {
		return member.hasAnnotation(JsonSerialize.class) || member.hasAnnotation(JsonDeserialize.class)
				|| TypeCheck.isCustom(member::getAnnotation);
	}

}
