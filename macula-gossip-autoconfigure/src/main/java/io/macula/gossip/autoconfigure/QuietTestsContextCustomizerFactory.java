package io.macula.gossip.autoconfigure;

import java.util.List;

import io.macula.gossip.autoconfigure.binding.TestEnvironment;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * Gives an application's test contexts a {@link TestEnvironment}, so that a test sends no
 * packets unless it opts in.
 */
class QuietTestsContextCustomizerFactory implements ContextCustomizerFactory {

	private static final List<String> TEST_NETWORKS = List.of("io.macula.gossip.test.AutoConfigureTestGossip",
			"io.macula.gossip.test.EnableGossip");

	@Override
	public ContextCustomizer createContextCustomizer(Class<?> testClass,
			List<ContextConfigurationAttributes> configAttributes) {
		MergedAnnotations annotations = MergedAnnotations.search(SearchStrategy.TYPE_HIERARCHY)
			.withEnclosingClasses(TestContextAnnotationUtils::searchEnclosingClass)
			.from(testClass);
		return new QuietTests(TEST_NETWORKS.stream().anyMatch(annotations::isPresent));
	}

	/**
	 * A record, because tests share a context only if their customizers are equal.
	 */
	private record QuietTests(boolean testNetwork) implements ContextCustomizer {

		@Override
		public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration mergedConfig) {
			TestEnvironment.prepare(context.getEnvironment(), this.testNetwork);
		}

	}

}
