package io.macula.gossip.autoconfigure.binding;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.macula.gossip.GossipConfigurationException;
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

	private static final String NAME = "macula.gossip in tests";

	private static final ConfigurationPropertyName AUTO_STARTUP = Setting.PREFIX.append("auto-startup");

	private static final ConfigurationPropertyName HEALTH_GROUP = Setting.PREFIX.append("discovery.health-group");

	/**
	 * These work as literal text, and an application may need their beans or entries.
	 */
	private static final String LITERAL = "macula\\.gossip\\.(cache\\.names|metadata).*";

	/**
	 * These do not decide whom the node reaches.
	 */
	private static final String INTEGRATIONS = "(cache|discovery|drain|hazelcast|health|leader|phoenix)\\..*";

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
		if (sources.contains(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME)) {
			sources.addAfter(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, new Source(testNetwork));
		}
		else {
			sources.addLast(new Source(testNetwork));
		}
	}

	public static boolean isTest(Environment environment) {
		return environment instanceof ConfigurableEnvironment configurable
				&& configurable.getPropertySources().contains(NAME);
	}

	/**
	 * Return a binder for the conditions, which run before the properties bean exists. It
	 * skips the values that count as unset, except the health group, whose bean can tell
	 * for itself.
	 */
	public static Binder binder(Environment environment) {
		if (!isTest(environment)) {
			return Binder.get(environment);
		}
		return Binder.get(environment, new BindHandler() {

			@Override
			public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target,
					BindContext context) {
				if (!mayCountAsUnset(name, environment) || name.equals(HEALTH_GROUP)
						|| !isUnresolved(name, environment)) {
					return target;
				}
				source(environment).skippedByConditions.add(name);
				return null;
			}

		});
	}

	/**
	 * Return whether a value that is being bound counts as unset.
	 * @param variable the unset variable that it refers to, if any
	 * @throws GossipConfigurationException if its variable was set after the conditions
	 * had skipped it
	 */
	static boolean countsAsUnset(Setting setting, @Nullable String variable, Environment environment) {
		ConfigurationPropertyName name = setting.property().getName();
		if (variable == null && source(environment).skippedByConditions.contains(name)) {
			throw new GossipConfigurationException(setting.shortName(),
					"The value decides which beans exist, but its variable is set only after that decision.",
					"Set the variable in the test's properties, or with @DynamicPropertySource.");
		}
		if (variable == null || !mayCountAsUnset(name, environment)) {
			return false;
		}
		if (!setting.shortName().matches(INTEGRATIONS)) {
			source(environment).unsetNetworkSettings.put(setting.shortName(), variable);
		}
		return true;
	}

	/**
	 * Fail if a test starts its node on the real network although a setting of the node
	 * has counted as unset. It might use other interfaces, or no TLS.
	 */
	public static void checkBeforeOpeningSockets(Environment environment) {
		Source source = source(environment);
		if (!source.testNetwork) {
			source.unsetNetworkSettings.forEach((setting, variable) -> {
				throw new GossipConfigurationException(setting,
						"The value refers to the variable '%s', which is not set.".formatted(variable),
						"Set it in a test that starts its node on the real network, or use @EnableGossip.");
			});
		}
	}

	/**
	 * A key never counts as unset, or its cluster would become open.
	 */
	private static boolean mayCountAsUnset(ConfigurationPropertyName name, Environment environment) {
		return isTest(environment) && Setting.PREFIX.isAncestorOf(name) && !Setting.isKey(name)
				&& !name.toString().matches(LITERAL) && !mayStartOnRealNetwork(environment);
	}

	private static boolean mayStartOnRealNetwork(Environment environment) {
		return !source(environment).testNetwork && (isUnresolved(AUTO_STARTUP, environment)
				|| Binder.get(environment).bind(AUTO_STARTUP, Bindable.of(Boolean.class)).orElseGet(() -> true));
	}

	private static boolean isUnresolved(ConfigurationPropertyName name, Environment environment) {
		return Binder.get(environment).bind(name, Bindable.of(String.class)).orElseGet(() -> "").contains("${");
	}

	/**
	 * Return the test's source, or an empty one if there is none or a library has wrapped
	 * it.
	 */
	private static Source source(Environment environment) {
		return (environment instanceof ConfigurableEnvironment configurable
				&& configurable.getPropertySources().get(NAME) instanceof Source source) ? source : new Source(false);
	}

	/**
	 * Turns off auto-startup, and remembers what has counted as unset.
	 */
	private static final class Source extends MapPropertySource {

		private final boolean testNetwork;

		private final Set<ConfigurationPropertyName> skippedByConditions = ConcurrentHashMap.newKeySet();

		private final Map<String, String> unsetNetworkSettings = new ConcurrentHashMap<>();

		Source(boolean testNetwork) {
			super(NAME, Map.of(AUTO_STARTUP.toString(), false));
			this.testNetwork = testNetwork;
		}

	}

}
