package io.macula.gossip.support.conversion;

import java.lang.reflect.Type;

/**
 * A converter that warns about types whose values would not arrive whole.
 */
public interface CheckingConverter {

	/**
	 * Check the type of a value that is sent to JVM nodes, unless it has been checked.
	 * Never throws.
	 */
	void check(Type type);

	/**
	 * Check the type of a response for a silent loss only. The caller may read it as
	 * another type, and otherwise learns that it is unreadable.
	 */
	void checkResponse(Type type);

}
