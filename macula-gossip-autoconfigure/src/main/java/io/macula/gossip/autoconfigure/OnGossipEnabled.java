package io.macula.gossip.autoconfigure;

import io.macula.gossip.Internal;

import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches unless {@code macula.gossip.enabled} is false or empty. Spring Boot's property
 * conditions compare text, so {@code yes} or a trailing space would silently turn the
 * cluster off.
 */
@Internal
public class OnGossipEnabled extends SpringBootCondition {

	private static final String PROPERTY = "macula.gossip.enabled";

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		boolean enabled = isEnabled(context.getEnvironment());
		return new ConditionOutcome(enabled, PROPERTY + " is " + enabled);
	}

	public static boolean isEnabled(Environment environment) {
		return FeatureSwitch.GOSSIP.isOn(environment);
	}

}
