package io.macula.gossip.support.conversion;

import java.lang.reflect.Type;

/**
 * A converter that checks for types whose values would not arrive whole.
 */
public interface CheckingConverter {

	/**
	 * Check the type of a value that is sent to JVM nodes, and warn once if part of it
	 * would be lost.
	 * @throws IllegalArgumentException if none of its fields would be sent
	 */
	void check(Type type);

	/**
	 * Check the type of a response for a silent loss only. The caller may read it as
	 * another type, and otherwise learns that it is unreadable.
	 */
	void checkResponse(Type type);

}
