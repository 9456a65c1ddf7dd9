package io.macula.gossip.autoconfigure.metadata;

import io.macula.gossip.Internal;
import io.macula.gossip.support.Standalone;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Reads {@code spring.application.name}, by which the instances of an application
 * recognize each other.
 */
@Internal
public final class ApplicationName {

	private static final Log logger = LogFactory.getLog(ApplicationName.class);

	private ApplicationName() {
	}

	/**
	 * Return the name.
	 * @param environment the environment
	 * @return the name, or {@code null} if it is not set or blank
	 */
	public static @Nullable String of(Environment environment) {
		String name = environment.getProperty("spring.application.name");
		return StringUtils.hasText(name) ? name.strip() : null;
	}

	/**
	 * Return the name for a feature that depends on it, and warn if there is none.
	 * @param environment the environment
	 * @param consequence what goes wrong without it
	 * @return the name, or {@code null} if it is not set or blank
	 */
	public static @Nullable String expected(Environment environment, String consequence) {
		String name = of(environment);
		if (name == null && !Standalone.isRequested(environment)) {
			logger.warn("This application has no name, so %s. Set spring.application.name.".formatted(consequence));
		}
		return name;
	}

}
