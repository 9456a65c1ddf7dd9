package io.macula.gossip.autoconfigure;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.lang.model.element.Modifier;

import io.macula.gossip.Internal;
import io.macula.gossip.autoconfigure.condition.FeatureSwitch;
import io.macula.gossip.feature.Advisory;
import io.macula.gossip.support.Standalone;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Records each {@link FeatureSwitch} during AOT processing, and warns at run time about
 * those that the environment would set otherwise.
 */
@Internal
public final class BuildTimeSwitches implements BeanFactoryInitializationAotProcessor {

	private static final Log logger = LogFactory.getLog(BuildTimeSwitches.class);

	@Override
	public @Nullable BeanFactoryInitializationAotContribution processAheadOfTime(
			ConfigurableListableBeanFactory beans) {
		// The first exists even if the starter is disabled. A child context has neither.
		if (Stream.of(GossipEnvironmentAutoConfiguration.class, GossipProperties.class)
			.allMatch((type) -> beans.getBeanNamesForType(type, true, false).length == 0)) {
			return null;
		}
		String enabled = switches(beans).filter((feature) -> feature.isOn(environment(beans)))
			.map(FeatureSwitch::setting)
			.collect(Collectors.joining(","));
		return (generation,
				code) -> code.addInitializer(code.getMethods()
					.add("checkGossipSwitches",
							(method) -> method.addModifiers(Modifier.PRIVATE)
								.addParameter(ConfigurableListableBeanFactory.class, "beanFactory")
								.addStatement("$T.register(beanFactory, $S)", BuildTimeSwitches.class, enabled))
					.toMethodReference());
	}

	/**
	 * Compare the switches once the environment is complete. Called by generated code.
	 * @param enabled the comma-separated switches that were on at build time
	 */
	public static void register(ConfigurableListableBeanFactory beans, String enabled) {
		BeanFactoryPostProcessor check = (factory) -> Advisory.check("the settings that AOT processing has fixed",
				() -> compare(factory, List.of(enabled.split(","))));
		beans.registerSingleton("gossipBuildTimeSwitches", check);
	}

	private static void compare(ConfigurableListableBeanFactory beans, List<String> enabled) {
		Environment environment = environment(beans);
		if (!FeatureSwitch.GOSSIP.isOn(environment)) {
			if (enabled.contains(FeatureSwitch.GOSSIP.setting())) {
				logger.warn(
						"AOT processing fixed macula.gossip.enabled as on. The node does not start, but its beans exist. Use macula.gossip.auto-startup=false at run time.");
			}
			return;
		}
		for (FeatureSwitch feature : switches(beans).toList()) {
			boolean built = enabled.contains(feature.setting());
			if (feature.standaloneNote() != null && !built && Standalone.isRequested(environment)) {
				logger.info(
						"AOT processing fixed %s as off, so this standalone instance %s. If it needs them, set that property at build time."
							.formatted(feature.setting(), feature.standaloneNote()));
			}
			else if (built != feature.isOn(environment) && !(built && feature.turnsOffAtRunTime())) {
				logger.warn(
						"AOT processing fixed %s as %s, so it cannot be turned %s at run time. Set it at build time too, as in application.properties."
							.formatted(feature.setting(), built ? "on" : "off", built ? "off" : "on"));
			}
		}
	}

	private static Environment environment(BeanFactory beans) {
		return beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class);
	}

	private static Stream<FeatureSwitch> switches(ConfigurableListableBeanFactory beans) {
		return Stream.concat(Stream.of(FeatureSwitch.GOSSIP), FeatureSwitch.all(beans.getBeanClassLoader()));
	}

}
