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

	/**
	 * The switch's setting.
	 */
	String value();

	@Internal
	class OnFeature extends SpringBootCondition {

		@Override
		public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
			FeatureSwitch feature = FeatureSwitch.named(
					metadata.getAnnotations().get(ConditionalOnFeature.class).getString("value"),
					context.getClassLoader());
			boolean on = feature.isOn(context.getEnvironment());
			return new ConditionOutcome(on, feature.setting() + " turns this feature " + (on ? "on" : "off"));
		}

	}

}
