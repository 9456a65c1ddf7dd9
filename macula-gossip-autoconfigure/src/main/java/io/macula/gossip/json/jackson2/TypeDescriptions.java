package io.macula.gossip.json.jackson2;

import java.io.IOException;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.deser.AbstractDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializer;
import com.fasterxml.jackson.databind.deser.CreatorProperty;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.ser.impl.UnknownSerializer;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import com.fasterxml.jackson.databind.ser.std.StdKeySerializers;
import io.macula.gossip.json.TypeCheck;
import io.macula.gossip.json.TypeDescription;
import org.jspecify.annotations.Nullable;

/**
 * Describes types for the {@link TypeCheck} with Jackson 2. A container stands for its
 * elements.
 */
final class TypeDescriptions {

	private final ObjectMapper mapper;

	TypeDescriptions(ObjectMapper mapper) {
		this.mapper = mapper;
	}

	@Nullable TypeDescription of(Type declared) throws IOException {
		JavaType type = this.mapper.constructType(declared);

		SerializerProvider writing = this.mapper.getSerializerProviderInstance();
		DeserializationContext reading = ((DefaultDeserializationContext) this.mapper.getDeserializationContext())
			.createDummyInstance(this.mapper.getDeserializationConfig());
		if (type.isContainerType() && type.getRawClass().isAnnotationPresent(JsonDeserialize.class)) {
			return null;
		}
		if (type.isMapLikeType() && !isKey(type.getKeyType(), writing, reading)) {
			return TypeDescription.of(type.getKeyType().getRawClass(), TypeDescription.Obstacle.MAP_KEY);
		}
		if (type.getContentType() != null) {
			return of(type.getContentType());
		}
		JsonSerializer<?> serializer = writing.findValueSerializer(type);
		if (type.isThrowable()
				|| !(serializer instanceof BeanSerializerBase || serializer instanceof UnknownSerializer)) {
			return null;
		}
		Object reader;
		try {
			reader = reading.findNonContextualValueDeserializer(type);
		}
		catch (InvalidDefinitionException ex) {
			List<TypeDescription.Property> properties = new ArrayList<>();
			serializer.properties()
				.forEachRemaining((property) -> properties.add(new TypeDescription.Property(List.of(property.getName()),
						property.getType(), false, isCustom(property))));
			return TypeDescription.ofWritten(type.getRawClass(), properties);
		}
		boolean polymorphic = reading.getConfig().findTypeDeserializer(type) != null;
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
			.forEachRemaining((property) -> read
				.add(new TypeDescription.Property(
						Stream
							.concat(Stream.of(property.getFullName()),
									property.findAliases(reading.getConfig()).stream())
							.map(PropertyName::getSimpleName)
							.toList(),
						property.getType(), property instanceof CreatorProperty,
						isCustom(property) || FinalFields.RawJson.class.isInstance(property.getValueDeserializer()))));
		BeanDescription description = reading.getConfig().introspect(type);
		// This collects the ignored names
		description.findProperties();
		Set<String> ignored = new HashSet<>(description.getIgnoredPropertyNames());
		writing.getConfig()
			.introspect(type)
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

	private static boolean isKey(JavaType type, SerializerProvider writing, DeserializationContext reading)
			throws IOException {
		try {
			reading.findKeyDeserializer(type, null);
		}
		catch (InvalidDefinitionException ex) {
			return false;
		}
		return !(TypeDescription.hasGeneratedText(type.getRawClass())
				&& writing.findKeySerializer(type, null) instanceof StdKeySerializers.Default);
	}

	static boolean isCustom(BeanProperty property) {
		AnnotatedMember member = property.getMember();
		return member.hasAnnotation(JsonSerialize.class) || member.hasAnnotation(JsonDeserialize.class)
				|| TypeCheck.isCustom(member::getAnnotation);
	}

}
