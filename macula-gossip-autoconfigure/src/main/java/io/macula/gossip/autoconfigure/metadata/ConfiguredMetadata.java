package io.macula.gossip.autoconfigure.metadata;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.Internal;
import io.macula.gossip.support.OptionalClass;

import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.bind.handler.IgnoreTopLevelConverterNotFoundBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/**
 * The values of {@code macula.gossip.metadata.*}, which are published again when Spring
 * Cloud refreshes the environment.
 */
@Internal
public class ConfiguredMetadata implements SmartApplicationListener {

	private static final String NAME = "macula.gossip.metadata";

	private final ApplicationContext context;

	private volatile Map<String, String> values;

	public ConfiguredMetadata(ApplicationContext context, Map<String, String> values) {
		this.context = context;
		this.values = new LinkedHashMap<>(values);
	}

	public Map<String, String> values() {
		return this.values;
	}

	@Override
	public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
		return type.getName().equals(OptionalClass.ENVIRONMENT_CHANGE.className());
	}

	/**
	 * Bind the map from scratch. Rebinding the properties bean would keep entries that
	 * were removed. Before Spring Boot 4.2, an empty heading has no converter.
	 */
	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		Binder binder = binder();
		boolean emptyHeading = binder.bind(NAME, String.class).map(String::isBlank).orElseGet(() -> false);
		Map<String, String> bound = binder
			.bind(NAME, Bindable.mapOf(String.class, String.class),
					emptyHeading ? new IgnoreTopLevelConverterNotFoundBindHandler() : BindHandler.DEFAULT)
			.orElseGet(Map::of);
		if (!bound.equals(this.values)) {
			this.values = bound;
			this.context.getBeansOfType(GossipClusterService.class, false, false)
				.values()
				.forEach(GossipClusterService::refreshMetadata);
		}
	}

	/**
	 * Choose the sources as Spring Boot does for a properties bean: those of the only
	 * placeholder configurer, which can be more than the environment.
	 */
	private Binder binder() {
		Collection<PropertySourcesPlaceholderConfigurer> configurers = this.context
			.getBeansOfType(PropertySourcesPlaceholderConfigurer.class, false, false)
			.values();
		if (configurers.size() != 1
				|| !(this.context.getEnvironment() instanceof ConfigurableEnvironment environment)) {
			return Binder.get(this.context.getEnvironment());
		}
		MutablePropertySources sources = new MutablePropertySources();
		for (PropertySource<?> applied : configurers.iterator().next().getAppliedPropertySources()) {
			// The configurer may have a copy of a source that the refresh has replaced
			sources
				.addLast(Objects.requireNonNullElse(environment.getPropertySources().get(applied.getName()), applied));
		}
		return new Binder(ConfigurationPropertySources.from(sources), new PropertySourcesPlaceholdersResolver(sources));
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

}
