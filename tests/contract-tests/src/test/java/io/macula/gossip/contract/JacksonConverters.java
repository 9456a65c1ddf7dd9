package io.macula.gossip.contract;

import java.util.function.Supplier;

import io.macula.gossip.GossipMessageConverter;

import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

/**
 * Creates the starter's message converters, whose classes have other names in the
 * baseline.
 */
public final class JacksonConverters {

	private static final String PACKAGE = "io.macula.gossip.json.";

	private JacksonConverters() {
	}

	public static GossipMessageConverter jackson2(Supplier<?> mapper) {
		return (GossipMessageConverter) of(JacksonConverters.class.getClassLoader(), true, mapper);
	}

	/**
	 * Create the converter of the version that a class loader has.
	 */
	public static Object of(ClassLoader version, boolean jackson2, Supplier<?> mapper) {
		String name = PACKAGE + (jackson2 ? "jackson2" : "jackson3") + ".JacksonMessageConverter";
		return ReflectionTestUtils.invokeMethod(ClassUtils.resolveClassName(name, version), "of", mapper);
	}

}
