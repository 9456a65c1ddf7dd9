package io.macula.gossip.autoconfigure.binding;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.LinkSettings;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.service.ServiceHooks;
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
	 * Not kept in the property source, because a library such as Jasypt wraps that.
	 */
	private static final Map<Environment, TestEnvironment> tests = Collections.synchronizedMap(new WeakHashMap<>());

	private final boolean testNetwork;

	private final Set<ConfigurationPropertyName> skippedByConditions = ConcurrentHashMap.newKeySet();

	/** The settings that count as unset, each with the variable that it refers to. */
	private final Map<String, String> unset = new ConcurrentHashMap<>();

	private TestEnvironment(boolean testNetwork) {
		this.testNetwork = testNetwork;
	}

	private static TestEnvironment of(Environment environment) {
		// A child context inherits the property source, but has its own environment
		return tests.computeIfAbsent(environment, (child) -> new TestEnvironment(false));
	}

	/**
	 * Mark an environment as a test's, and turn off auto-startup. That overrides the
	 * application's own configuration. A test's properties, the command line and the
	 * environment variables override it.
	 * @param testNetwork whether the node runs in memory or on loopback
	 */
	public static void prepare(ConfigurableEnvironment environment, boolean testNetwork) {
		tests.put(environment, new TestEnvironment(testNetwork));
		MapPropertySource quiet = new MapPropertySource(NAME, Map.of(AUTO_STARTUP.toString(), false));
		MutablePropertySources sources = environment.getPropertySources();
		if (sources.contains(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME)) {
			sources.addAfter(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, quiet);
		}
		else {
			sources.addLast(quiet);
		}
	}

	/**
	 * Return whether a test's node runs in memory or on loopback.
	 */
	public static boolean hasTestNetwork(Environment environment) {
		return isTest(environment) && of(environment).testNetwork;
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
				of(environment).skippedByConditions.add(name);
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
		if (variable == null && isTest(environment) && of(environment).skippedByConditions.contains(name)) {
			throw new GossipConfigurationException(setting.shortName(),
					"The value decides which beans exist, but its variable is set only after that decision.",
					"Set the variable in the test's properties, or with @DynamicPropertySource.");
		}
		if (variable == null || !mayCountAsUnset(name, environment)) {
			return false;
		}
		noteUnset(setting, variable, environment);
		return true;
	}

	/**
	 * Remember that a value counts as unset, if the environment is a test's.
	 */
	static void noteUnset(Setting setting, String variable, Environment environment) {
		if (isTest(environment)) {
			of(environment).unset.put(setting.shortName(), variable);
		}
	}

	/**
	 * Make the start of a test's node fail if a value that counts as unset leaves it more
	 * exposed, and let it use any text as a key. Call this before the customizers.
	 */
	public static void guard(GossipClusterBuilder builder, Environment environment) {
		if (isTest(environment)) {
			ServiceHooks.skipKeyChecks(builder);
		}
		if (isTest(environment) && !of(environment).testNetwork) {
			BooleanSupplier peersReplaced = ServiceHooks.watchPeers(builder);
			ServiceHooks.beforeSockets(builder,
					(node) -> of(environment).check(new NodeExposure(node, peersReplaced.getAsBoolean())));
		}
	}

	/**
	 * Advertise no link port if the port that it is mapped to counts as unset. Call this
	 * after the customizers.
	 */
	public static void adapt(LinkSettings links, Environment environment) {
		if (isTest(environment) && links.getPort() == 0 && of(environment).unset.containsKey("distribution.port")) {
			links.setAdvertisedPort(null);
		}
	}

	private void check(NodeExposure exposure) {
		this.unset.forEach((setting, variable) -> {
			if (exposure.growsWithout(setting)) {
				throw new GossipConfigurationException(setting,
						"The value refers to the variable '%s', which is not set.".formatted(variable),
						"Set it in a test that starts its node on the real network, or use @EnableGossip.");
			}
		});
	}

	/**
	 * A key never counts as unset, or its cluster would become open.
	 */
	private static boolean mayCountAsUnset(ConfigurationPropertyName name, Environment environment) {
		return isTest(environment) && Setting.PREFIX.isAncestorOf(name) && !Setting.isKey(name)
				&& !name.toString().matches(LITERAL) && !mayStartOnRealNetwork(environment);
	}

	private static boolean mayStartOnRealNetwork(Environment environment) {
		return !of(environment).testNetwork && (isUnresolved(AUTO_STARTUP, environment)
				|| Binder.get(environment).bind(AUTO_STARTUP, Bindable.of(Boolean.class)).orElseGet(() -> true));
	}

	private static boolean isUnresolved(ConfigurationPropertyName name, Environment environment) {
		return Binder.get(environment).bind(name, Bindable.of(String.class)).orElseGet(() -> "").contains("${");
	}

}
