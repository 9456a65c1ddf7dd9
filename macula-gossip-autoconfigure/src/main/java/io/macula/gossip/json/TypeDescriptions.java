package io.macula.gossip.json;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnoreType;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.CreatorProperty;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.ser.impl.UnknownSerializer;

import org.springframework.core.ResolvableType;

/**
 * Describes types for the {@link TypeCheck} with Jackson 3. A container stands for its
 * elements.
 */
record TypeDescriptions(ObjectMapper mapper) {

	TypeCheck.@Nullable Description of(Type declared) {
		JavaType type = this.mapper.constructType(declared);
		if (type.getContentType() != null) {
			return of(type.getContentType());
		}
		SerializationContext writing = this.mapper._serializationContext();
		DeserializationContext reading = this.mapper._deserializationContext();
		ValueSerializer<?> serializer = writing.findValueSerializer(type);
		if (type.isThrowable() || !(serializer instanceof BeanSerializerBase || serializer instanceof UnknownSerializer)
				|| !(reading.findNonContextualValueDeserializer(type) instanceof BeanDeserializer deserializer)) {
			return null;
		}
		Set<String> written = new HashSet<>();
		serializer.properties().forEachRemaining((property) -> written.add(property.getName()));
		List<TypeCheck.Property> read = new ArrayList<>();
		deserializer.properties()
			.forEachRemaining(
					(property) -> read.add(new TypeCheck.Property(
							Stream
								.concat(Stream.of(property.getFullName()),
										property.findAliases(reading.getConfig()).stream())
								.map(PropertyName::getSimpleName)
								.toList(),
							property.getType(), property instanceof CreatorProperty, isCustom(property.getMember()))));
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
		return new TypeCheck.Description(type.getRawClass(),
				creators.canCreateUsingDefault() || creators.canCreateFromObjectWith()
						|| creators.canCreateUsingDelegate(),
				reading.findTypeDeserializer(type) != null, written, ignored, read);
	}

	/**
	 * {@link JsonReader} does without a final field that cannot be read.
	 */
	private static boolean isCustom(AnnotatedMember member) {
		return TypeCheck.isCustom(member.annotations()) || member.getRawType() == ResolvableType.class
				|| member.getRawType().isAnnotationPresent(JsonIgnoreType.class)
				|| (member.getMember() instanceof Field field && Modifier.isFinal(field.getModifiers()));
	}

}
