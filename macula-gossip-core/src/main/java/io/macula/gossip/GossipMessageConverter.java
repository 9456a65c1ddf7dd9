package io.macula.gossip;

import java.lang.reflect.Type;

import org.jspecify.annotations.Nullable;

/**
 * Strategy for converting values that have no built-in message encoding, such as records
 * and beans, to and from JSON. If Jackson is on the classpath, the auto-configuration
 * provides a converter that uses the application's {@code JsonMapper}. A bean of this
 * type replaces it.
 * <p>
 * Messages never name a class: the receiver specifies the target type. Implementations
 * must not let the JSON determine the type, and must be thread-safe.
 * <p>
 * The Jackson converter applies the mapper's modules, mix-ins and naming, but not its
 * default typing, nor a time zone, date format, inclusion or serialization feature that
 * would change a value. Annotations and custom serializers apply as they are. A
 * {@code null} for a primitive field counts as missing. With several mappers and no
 * primary one, Jackson's defaults apply. Spring Boot 4 uses Jackson 3 whenever it is
 * present. On Spring Boot 3.5, a bare {@code ObjectMapper} bean needs
 * {@code findAndRegisterModules()} to write {@code java.time} types or {@code Optional}.
 * <p>
 * The sender checks each type once, and warns if the receiver could not read it. The
 * check misses a single field without a getter, a constructor that throws or changes its
 * arguments, and the content of an {@code Object} field. A response that cannot be
 * constructed causes no warning, because the caller may read it as another type. The
 * receiver refuses an object in which no field matches, but does not check nested objects
 * or those in an array.
 * <p>
 * The receiver also sets final fields that have a getter. A final field that Jackson
 * cannot read, such as a {@code Clock}, needs {@code JsonIgnore}. Without it, Jackson 2
 * refuses the value, and Jackson 3 warns and leaves all final fields as the receiver
 * constructed them. JDK 26, which is untested, warns when reflection sets a final field
 * unless it runs with {@code --enable-final-field-mutation=ALL-UNNAMED}.
 * <p>
 * Jackson 3.0 cannot read a property with {@code JsonUnwrapped},
 * {@code JsonIgnoreProperties} or an external type id. Use Spring Boot 4.0.9 or later for
 * those. With Jackson 3, Lombok's {@code Jacksonized} needs 3 in
 * {@code lombok.jacksonized.jacksonVersion}. A {@code ProblemDetail} without a type gets
 * {@code about:blank} when it travels from Spring Boot 4 to 3.5.
 */
public interface GossipMessageConverter {

	/**
	 * Serialize a value to JSON.
	 * @param value the value
	 * @return the JSON, in UTF-8
	 * @throws RuntimeException if the value cannot be serialized
	 */
	byte[] write(Object value);

	/**
	 * Deserialize JSON to the given type.
	 * @param json the JSON received from another node, in UTF-8
	 * @param type the target type; {@code Object} for maps, lists, strings and numbers
	 * @return the value
	 * @throws RuntimeException if the JSON cannot be deserialized to the type
	 */
	@Nullable Object read(byte[] json, Type type);

	/**
	 * Deserialize JSON that another version of the type may have written: ignore unknown
	 * fields, and give missing ones their default values. Used for cluster events,
	 * messages and responses. The default implementation calls {@link #read}.
	 * @param json the JSON received from another node, in UTF-8
	 * @param type the target type
	 * @return the value
	 * @throws RuntimeException if the JSON cannot be deserialized to the type
	 */
	default @Nullable Object readLeniently(byte[] json, Type type) {
		return read(json, type);
	}

	/**
	 * Convert a value that was not received as JSON to the given type, for example a map
	 * to a record. Where possible, implementations should refuse to convert strings to
	 * bytes or numbers, as the Jackson converter does. The default implementation
	 * serializes the value to JSON and deserializes the result.
	 * @param value a value made of maps, lists, strings, numbers and booleans, containing
	 * no {@code byte[]}
	 * @param type the target type
	 * @return the converted value
	 * @throws RuntimeException if the value cannot be converted to the type
	 */
	default @Nullable Object convert(Object value, Type type) {
		return readLeniently(write(value), type);
	}

}
