package io.macula.gossip.autoconfigure.binding;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.support.Advisory;
import io.macula.gossip.support.OptionalClass;
import io.macula.gossip.support.WarningSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.env.RandomValuePropertySource;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Warns when Spring Cloud refreshes a property that is read only at start-up, which is
 * every one but the metadata. It compares the values, because the event names only the
 * key behind a placeholder. No message contains a value. Thread-safe.
 */
public final class RefreshCheck implements SmartApplicationListener, WarningSource {

	private static final Log logger = LogFactory.getLog(RefreshCheck.class);

	private final Class<?> propertiesType;

	private final ConfigurableEnvironment environment;

	/** {@code null} without Spring Cloud, or if the values cannot be read. */
	private final @Nullable Values atStartUp;

	private @Nullable Values latest;

	private volatile List<String> warnings = List.of();

	/**
	 * Create the check, and remember the current values.
	 * @param propertiesType the class that is bound to {@code macula.gossip}
	 * @param environment has the values
	 */
	public RefreshCheck(Class<?> propertiesType, ConfigurableEnvironment environment) {
		this.propertiesType = propertiesType;
		this.environment = environment;
		this.atStartUp = OptionalClass.ENVIRONMENT_CHANGE.isPresent() ? read() : null;
		this.latest = this.atStartUp;
	}

	@Override
	public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
		return type.getName().equals(OptionalClass.ENVIRONMENT_CHANGE.className());
	}

	@Override
	public synchronized void onApplicationEvent(ApplicationEvent event) {
		Values current = read();
		if (current == null || this.atStartUp == null || this.latest == null) {
			return;
		}
		Set<String> changed = current.differingFrom(this.atStartUp);
		this.warnings = changed.isEmpty() ? List.of() : List.of(describe(changed));
		changed.retainAll(current.differingFrom(this.latest));
		this.latest = current;
		if (!changed.isEmpty()) {
			logger.warn(describe(changed));
		}
	}

	private static String describe(Set<String> changed) {
		return "A refresh has changed %s. This instance keeps the values from its start-up. Restart it to apply the new ones."
			.formatted(String.join(", ", changed));
	}

	@Override
	public List<String> warnings(GossipClusterService cluster) {
		return this.warnings;
	}

	private @Nullable Values read() {
		List<Values> values = Advisory.find("the refreshed properties", () -> List.of(readValues()));
		return values.isEmpty() ? null : values.get(0);
	}

	private Values readValues() {
		UnknownProperties names = new UnknownProperties(this.propertiesType);
		// A random value would differ at each refresh
		PlaceholdersResolver placeholders = new PropertySourcesPlaceholdersResolver(
				this.environment.getPropertySources()
					.stream()
					.filter((source) -> !source.getName().equals(RandomValuePropertySource.RANDOM_PROPERTY_SOURCE_NAME)
							&& !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
					.toList());
		Values values = new Values(new HashMap<>());
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(this.environment)) {
			if (source instanceof IterableConfigurationPropertySource iterable) {
				boolean variables = source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
				for (ConfigurationPropertyName name : iterable.stream().filter(Setting.PREFIX::isAncestorOf).toList()) {
					String real = names.realName(name, variables).orElse(null);
					ConfigurationProperty property = source.getConfigurationProperty(name);
					if (real != null && !real.equals("metadata") && property != null) {
						values.add(real, name, String.valueOf(placeholders.resolvePlaceholders(property.getValue())));
					}
				}
			}
		}
		return values;
	}

	/**
	 * The configured values.
	 *
	 * @param byProperty the value or the list entries of each property, by index
	 */
	private record Values(Map<String, Map<String, String>> byProperty) {

		/**
		 * The first source wins.
		 */
		void add(String property, ConfigurationPropertyName name, String value) {
			String index = name.isLastElementIndexed() ? name.getLastElement(ConfigurationPropertyName.Form.UNIFORM)
					: "";
			this.byProperty.computeIfAbsent(property, (key) -> new HashMap<>()).putIfAbsent(index, value);
		}

		Set<String> differingFrom(Values other) {
			return Stream.concat(this.byProperty.keySet().stream(), other.byProperty.keySet().stream())
				.filter((property) -> !Objects.equals(this.byProperty.get(property), other.byProperty.get(property)))
				.map((property) -> Setting.PREFIX + "." + property)
				.collect(Collectors.toCollection(TreeSet::new));
		}

	}

}
