package io.macula.gossip.contract.value;

import io.macula.gossip.contract.JacksonConverters;

import org.springframework.test.util.ReflectionTestUtils;

/**
 * The message converter of this version or of the baseline. The two share no interface,
 * because each has its own class loader.
 */
record Converter(Object target) {

	static Converter of(ClassLoader version, Object mapper) {
		return new Converter(JacksonConverters.of(version, AbstractValueContract.JACKSON_2, () -> mapper));
	}

	byte[] write(Object value) {
		return ReflectionTestUtils.invokeMethod(this.target, "write", value);
	}

	/**
	 * Describe a value as the receiver gets it.
	 */
	String send(Object value, Converter receiver) {
		byte[] json = write(value);
		try {
			return ValueDump
				.of(ReflectionTestUtils.invokeMethod(receiver.target, "readLeniently", json, value.getClass()));
		}
		catch (RuntimeException ex) {
			return "unreadable " + value.getClass().getSimpleName();
		}
	}

}
