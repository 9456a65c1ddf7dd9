package io.macula.gossip.autoconfigure.condition;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import io.macula.gossip.Internal;
import io.macula.gossip.autoconfigure.binding.TestEnvironment;
import io.macula.gossip.support.Standalone;

import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches in a standalone instance that leaves a {@link FeatureSwitch} off. A test's
 * configuration file may hide the one that turns it on, and the application still injects
 * the feature's bean.
 */
@Internal
@Retention(RetentionPolicy.RUNTIME)
@Conditional(ConditionalOnStandaloneWithout.OnStandaloneWithout.class)
public @interface ConditionalOnStandaloneWithout {

	Class<? extends FeatureSwitch.Source> of();

	String setting();

	@Internal
	class OnStandaloneWithout extends SpringBootCondition {

		@Override
		public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
			FeatureSwitch feature = FeatureSwitch
				.namedBy(metadata.getAnnotations().get(ConditionalOnStandaloneWithout.class));
			boolean standalone = FeatureSwitch.flag(TestEnvironment.binder(context.getEnvironment()),
					Standalone.PROPERTY, false);
			boolean on = feature.isOn(context.getEnvironment());
			return new ConditionOutcome(standalone && !on, "%s is %s, and %s turns its feature %s"
				.formatted(Standalone.PROPERTY, standalone, feature.setting(), on ? "on" : "off"));
		}

	}

}
