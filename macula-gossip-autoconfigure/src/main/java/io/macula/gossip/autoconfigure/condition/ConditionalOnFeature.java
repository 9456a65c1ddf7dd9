package io.macula.gossip.autoconfigure.condition;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import io.macula.gossip.Internal;

import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if a {@link FeatureSwitch} is on.
 */
@Internal
@Retention(RetentionPolicy.RUNTIME)
@Conditional(ConditionalOnFeature.OnFeature.class)
public @interface ConditionalOnFeature {

	Class<? extends FeatureSwitch.Source> of();

	String setting();

	@Internal
	class OnFeature extends SpringBootCondition {

		@Override
		public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
			FeatureSwitch feature = FeatureSwitch.namedBy(metadata.getAnnotations().get(ConditionalOnFeature.class));
			boolean on = feature.isOn(context.getEnvironment());
			return new ConditionOutcome(on, feature.setting() + " turns this feature " + (on ? "on" : "off"));
		}

	}

}
