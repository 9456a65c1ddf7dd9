package io.macula.gossip.autoconfigure;

import io.macula.gossip.feature.OptionalClass;

import org.springframework.boot.SpringBootVersion;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Fails at start-up on a Spring Boot older than 3.5. Uses nothing that such a version
 * lacks.
 */
class OnSupportedSpringBoot implements Condition {

	@Override
	public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
		if (!OptionalClass.SPRING_BOOT_3_5.isPresent(context.getClassLoader())) {
			throw new UnsupportedSpringBootException(SpringBootVersion.getVersion());
		}
		return true;
	}

}
