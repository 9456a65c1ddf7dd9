package io.macula.gossip.autoconfigure.binding;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.feature.Advisory;
import io.macula.gossip.feature.OptionalClass;
import io.macula.gossip.feature.WarningSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.bind.handler.IgnoreErrorsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * Warns when Spring Cloud refreshes a property that is read only at start-up, which is
 * every one but the metadata. It compares the values, because the event names only the
 * key behind a placeholder. No message contains a value. Thread-safe.
 */
public final class RefreshCheck implements SmartApplicationListener, WarningSource {

	private static final Log logger = LogFactory.getLog(RefreshCheck.class);

	private static final Pattern DASH = Pattern.compile("-(.)");

	private static final Pattern UNSTABLE = Pattern.compile("(cachedrandom|random)\\..*|local\\..*\\.port");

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
		return "A refresh has changed %s. A running instance applies only macula.gossip.metadata, so restart this one."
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

	/**
	 * Bind the values, so that another spelling or an overridden source is no change.
	 */
	private Values readValues() {
		Object properties = BeanUtils.instantiateClass(this.propertiesType);
		new Binder(ConfigurationPropertySources.get(this.environment), stablePlaceholders()).bind(Setting.PREFIX,
				Bindable.ofInstance(properties), new IgnoreErrorsBindHandler());
		BeanWrapper bean = PropertyAccessorFactory.forBeanPropertyAccess(properties);
		Map<String, Optional<Object>> values = new HashMap<>();
		for (String name : new UnknownProperties(this.propertiesType).realNames()) {
			String path = DASH.matcher(name).replaceAll((dash) -> dash.group(1).toUpperCase(Locale.ROOT));
			if (!name.equals("metadata") && bean.isReadableProperty(path)) {
				values.put(Setting.PREFIX + "." + name, Optional.ofNullable(bean.getPropertyValue(path)));
			}
		}
		return new Values(values);
	}

	/**
	 * Random values and the ports of the running servers would differ without any change.
	 */
	private PlaceholdersResolver stablePlaceholders() {
		List<PropertySource<?>> sources = new ArrayList<>();
		sources.add(new PropertySource<Object>("stable") {

			@Override
			public @Nullable Object getProperty(String name) {
				return UNSTABLE.matcher(name).matches() ? "1" : null;
			}

		});
		this.environment.getPropertySources().forEach(sources::add);
		return new PropertySourcesPlaceholdersResolver(sources);
	}

	private record Values(Map<String, Optional<Object>> byName) {

		Set<String> differingFrom(Values other) {
			return this.byName.keySet()
				.stream()
				.filter((name) -> !Objects.equals(this.byName.get(name), other.byName.get(name)))
				.collect(Collectors.toCollection(TreeSet::new));
		}

	}

}
