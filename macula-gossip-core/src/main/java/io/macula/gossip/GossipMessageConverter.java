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
