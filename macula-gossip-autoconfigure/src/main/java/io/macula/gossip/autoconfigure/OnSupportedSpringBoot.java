package io.macula.gossip.autoconfigure;

import org.springframework.boot.SpringBootVersion;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/**
 * Fails at start-up on a Spring Boot older than 3.5. Uses nothing that such a version
 * lacks.
 */
class OnSupportedSpringBoot implements Condition {

	/**
	 * A class that was added in Spring Boot 3.5.
	 */
	private static final String MARKER = "org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty";

	@Override
	public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
		if (!ClassUtils.isPresent(MARKER, context.getClassLoader())) {
			throw new UnsupportedSpringBootException(SpringBootVersion.getVersion());
		}
		return true;
	}

}
