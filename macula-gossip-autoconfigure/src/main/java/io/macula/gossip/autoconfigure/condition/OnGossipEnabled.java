package io.macula.gossip.autoconfigure.condition;

import io.macula.gossip.Internal;

import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches unless {@code macula.gossip.enabled} is false or empty. Spring Boot's property
 * conditions compare text, so {@code yes} or a trailing space would silently turn the
 * cluster off.
 */
@Internal
public class OnGossipEnabled extends SpringBootCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		boolean enabled = FeatureSwitch.GOSSIP.isOn(context.getEnvironment());
		return new ConditionOutcome(enabled, FeatureSwitch.GOSSIP.setting() + " is " + enabled);
	}

}
