package io.macula.gossip.json;

import java.io.IOException;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.BeanDeserializer;
import com.fasterxml.jackson.databind.deser.CreatorProperty;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.introspect.AnnotationMap;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.ser.impl.UnknownSerializer;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import org.jspecify.annotations.Nullable;

/**
 * The Jackson 2 counterpart of {@code TypeDescriptions}.
 */
record Jackson2TypeDescriptions(ObjectMapper mapper) {

	TypeCheck.@Nullable Description of(Type declared) throws IOException {
		JavaType type = this.mapper.constructType(declared);
		if (type.getContentType() != null) {
			return of(type.getContentType());
		}
		SerializerProvider writing = this.mapper.getSerializerProviderInstance();
		DeserializationContext reading = ((DefaultDeserializationContext) this.mapper.getDeserializationContext())
			.createDummyInstance(this.mapper.getDeserializationConfig());
		JsonSerializer<?> serializer = writing.findValueSerializer(type);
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
							property.getType(), property instanceof CreatorProperty, isCustom(property))));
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
		return new TypeCheck.Description(type.getRawClass(),
				creators.canCreateUsingDefault() || creators.canCreateFromObjectWith()
						|| creators.canCreateUsingDelegate(),
				reading.getConfig().findTypeDeserializer(type) != null, written, ignored, read);
	}

	static boolean isCustom(BeanProperty property) {
		AnnotationMap all = property.getMember().getAllAnnotations();
		return all != null && TypeCheck.isCustom(StreamSupport.stream(all.annotations().spliterator(), false));
	}

}
