package io.macula.gossip.support;

/**
 * A converter that warns about types whose values would not arrive whole.
 */
public interface CheckingConverter {

	/**
	 * Check a value that is sent to JVM nodes, unless its type has been checked. Never
	 * throws.
	 * @param json what the converter wrote for it
	 */
	void check(Object value, byte[] json);

}
