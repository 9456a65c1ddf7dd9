package io.macula.gossip.support.conversion;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.macula.gossip.GossipMessageConverter;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.core.NativeDetector;

/**
 * Reports a value whose class a native image cannot reflect on. Jackson would write it as
 * an empty object. Thread-safe.
 */
public final class MissingHints {

	private static final Log logger = LogFactory.getLog(GossipMessageConverter.class);

	private static final Set<Class<?>> checked = ConcurrentHashMap.newKeySet();

	private MissingHints() {
	}

	public static void check(Object value) {
		Class<?> type = value.getClass();
		if (NativeDetector.inNativeImage() && checked.add(type) && !type.isArray() && !(value instanceof Enum)
				&& !type.getName().startsWith("java.") && type.getDeclaredConstructors().length == 0) {
			logger.warn(
					"%s has no reflection hint, so this native image cannot send its fields. Name it in @RegisterReflectionForBinding."
						.formatted(type.getName()));
		}
	}

}
