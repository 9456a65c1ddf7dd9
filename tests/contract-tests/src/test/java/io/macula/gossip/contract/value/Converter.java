package io.macula.gossip.contract.value;

import java.util.function.Supplier;

import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

/**
 * The message converter of this version or of the baseline. The two share no interface,
 * because each has its own class loader.
 */
record Converter(Object target) {

	static Converter of(ClassLoader version, Object mapper) {
		String name = AbstractValueContract.JACKSON_2 ? "Jackson2MessageConverter" : "JacksonMessageConverter";
		Supplier<Object> supplier = () -> mapper;
		Object target = ReflectionTestUtils
			.invokeMethod(ClassUtils.resolveClassName("io.macula.gossip.json." + name, version), "of", supplier);
		return new Converter(target);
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
