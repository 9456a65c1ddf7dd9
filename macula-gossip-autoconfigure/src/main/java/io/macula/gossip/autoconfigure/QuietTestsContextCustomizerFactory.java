package io.macula.gossip.autoconfigure;

import java.util.List;
import java.util.Map;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Turns off auto-startup in an application's test contexts, so that a test sends no
 * packets unless it opts in. The setting overrides the application's own configuration. A
 * test's properties, the command line and the environment override it.
 */
class QuietTestsContextCustomizerFactory implements ContextCustomizerFactory {

	static final String NAME = "macula.gossip in tests";

	@Override
	public ContextCustomizer createContextCustomizer(Class<?> testClass,
			List<ContextConfigurationAttributes> configAttributes) {
		return QuietTests.CUSTOMIZER;
	}

	/**
	 * A singleton, because tests share a context only if their customizers are equal.
	 */
	private enum QuietTests implements ContextCustomizer {

		CUSTOMIZER;

		@Override
		public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration mergedConfig) {
			MutablePropertySources sources = context.getEnvironment().getPropertySources();
			MapPropertySource quiet = new MapPropertySource(NAME, Map.of("macula.gossip.auto-startup", false));
			if (sources.contains(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME)) {
				sources.addAfter(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, quiet);
			}
			else {
				sources.addLast(quiet);
			}
		}

	}

}
