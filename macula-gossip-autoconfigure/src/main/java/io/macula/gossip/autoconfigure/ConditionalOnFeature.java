package io.macula.gossip.autoconfigure;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import io.macula.gossip.Internal;

import org.springframework.context.annotation.Condition;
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

	FeatureSwitch value();

	@Internal
	class OnFeature implements Condition {

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			return metadata.getAnnotations()
				.get(ConditionalOnFeature.class)
				.getEnum("value", FeatureSwitch.class)
				.isOn(context.getEnvironment());
		}

	}

}
