package io.macula.gossip.contract.settings;

import java.util.function.Consumer;
import java.util.stream.Stream;

import io.macula.gossip.test.AutoConfigureTestGossip;
import io.macula.gossip.test.EnableGossip;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootContextLoader;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.BootstrapUtils;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.support.TestPropertySourceUtils;

/**
 * Loads the context of an application's own test, with the given properties.
 */
final class TestContexts {

	/**
	 * The properties for the next application context that a test loads.
	 */
	private static String[] settings;

	private TestContexts() {
	}

	/**
	 * Load the context of a test class as JUnit would, run the check on the context, and
	 * then close the context.
	 */
	static void load(Class<?> test, Stream<String> properties, Consumer<ApplicationContext> check) throws Exception {
		settings = properties.toArray(String[]::new);
		MergedContextConfiguration configuration = BootstrapUtils.resolveTestContextBootstrapper(test)
			.buildMergedContextConfiguration();
		try (ConfigurableApplicationContext context = (ConfigurableApplicationContext) new SpringBootContextLoader()
			.loadContext(configuration)) {
			check.accept(context);
		}
	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Application {

	}

	static class Settings implements ApplicationContextInitializer<ConfigurableApplicationContext> {

		@Override
		public void initialize(ConfigurableApplicationContext context) {
			context.getEnvironment()
				.getPropertySources()
				.addFirst(new MapPropertySource("settings",
						TestPropertySourceUtils.convertInlinedPropertiesToMap(settings)));
		}

	}

	@SpringBootTest(classes = Application.class, properties = "spring.main.web-application-type=none")
	@ContextConfiguration(initializers = Settings.class)
	static class Plain {

	}

	@AutoConfigureTestGossip
	static class InMemory extends Plain {

	}

	@EnableGossip
	static class OnLoopback extends Plain {

	}

}
