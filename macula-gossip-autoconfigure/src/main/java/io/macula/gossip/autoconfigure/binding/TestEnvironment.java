package io.macula.gossip.autoconfigure.binding;

import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;

/**
 * The environment of an application's test. A test rarely has the variables of
 * production, so a value with an unresolved placeholder counts as unset, unless the test
 * starts its node on the real network.
 */
public final class TestEnvironment {

	static final ConfigurationPropertyName AUTO_STARTUP = Setting.PREFIX.append("auto-startup");

	private static final ConfigurationPropertyName CACHE_NAMES = Setting.PREFIX.append("cache.names");

	private static final String IN_TESTS = "macula.gossip in tests";

	private static final String ON_TEST_NETWORK = "macula.gossip on a test network";

	private TestEnvironment() {
	}

	/**
	 * Mark an environment as a test's, and turn off auto-startup. That overrides the
	 * application's own configuration. A test's properties, the command line and the
	 * environment variables override it.
	 * @param testNetwork whether the node runs in memory or on loopback
	 */
	public static void prepare(ConfigurableEnvironment environment, boolean testNetwork) {
		MutablePropertySources sources = environment.getPropertySources();
		MapPropertySource quiet = new MapPropertySource(IN_TESTS, Map.of(AUTO_STARTUP.toString(), false));
		if (sources.contains(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME)) {
			sources.addAfter(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, quiet);
		}
		else {
			sources.addLast(quiet);
		}
		if (testNetwork) {
			sources.addLast(new MapPropertySource(ON_TEST_NETWORK, Map.of()));
		}
	}

	public static boolean isTest(Environment environment) {
		return hasSource(environment, IN_TESTS);
	}

	/**
	 * Return a binder for code that runs before the properties bean exists. It skips the
	 * values that count as unset.
	 */
	public static Binder binder(Environment environment) {
		if (!isTest(environment)) {
			return Binder.get(environment);
		}
		return Binder.get(environment, new BindHandler() {

			@Override
			public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target,
					BindContext context) {
				return (isUnresolved(name, environment) && ignoresUnresolved(name, environment)) ? null : target;
			}

		});
	}

	/**
	 * Return whether a property counts as unset if it has an unresolved placeholder. A
	 * key does not, or its cluster would become open. Nor do the cache names, which
	 * create beans that the application injects, and which work as literal text.
	 */
	static boolean ignoresUnresolved(ConfigurationPropertyName name, Environment environment) {
		return isTest(environment) && Setting.PREFIX.isAncestorOf(name) && !Setting.isKey(name)
				&& !CACHE_NAMES.equals(name) && !CACHE_NAMES.isAncestorOf(name) && !usesRealNetwork(environment);
	}

	private static boolean usesRealNetwork(Environment environment) {
		return !hasSource(environment, ON_TEST_NETWORK) && !isUnresolved(AUTO_STARTUP, environment)
				&& Binder.get(environment).bind(AUTO_STARTUP, Bindable.of(Boolean.class)).orElseGet(() -> true);
	}

	private static boolean isUnresolved(ConfigurationPropertyName name, Environment environment) {
		return Binder.get(environment).bind(name, Bindable.of(String.class)).orElseGet(() -> "").contains("${");
	}

	private static boolean hasSource(Environment environment, String name) {
		return environment instanceof ConfigurableEnvironment configurable
				&& configurable.getPropertySources().contains(name);
	}

}
