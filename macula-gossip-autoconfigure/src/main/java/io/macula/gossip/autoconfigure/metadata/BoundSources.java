package io.macula.gossip.autoconfigure.metadata;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.PropertySources;

/**
 * The current state of the sources from which Spring Boot binds a properties bean: those
 * of the only placeholder configurer, or else the environment.
 */
final class BoundSources {

	private final ApplicationContext context;

	/**
	 * The names of the environment's sources at start-up.
	 */
	private final List<String> environmentNames;

	BoundSources(ApplicationContext context) {
		this.context = context;
		this.environmentNames = (context.getEnvironment() instanceof ConfigurableEnvironment environment)
				? environment.getPropertySources().stream().map(PropertySource::getName).toList() : List.of();
	}

	Binder binder() {
		Collection<PropertySourcesPlaceholderConfigurer> configurers = this.context
			.getBeansOfType(PropertySourcesPlaceholderConfigurer.class, false, false)
			.values();
		if (configurers.size() != 1
				|| !(this.context.getEnvironment() instanceof ConfigurableEnvironment environment)) {
			return Binder.get(this.context.getEnvironment());
		}
		PropertySources sources = configurers.iterator().next().getAppliedPropertySources();
		// A configurer usually has a view of the environment, but a copy misses a refresh
		if (this.environmentNames.stream().anyMatch(sources::contains)) {
			sources = withOwnSources(environment, sources);
		}
		return new Binder(ConfigurationPropertySources.from(sources), new PropertySourcesPlaceholdersResolver(sources));
	}

	/**
	 * Return the environment's sources with those that the configurer has added to its
	 * copy, each before the source that followed it.
	 */
	private PropertySources withOwnSources(ConfigurableEnvironment environment, PropertySources copy) {
		MutablePropertySources sources = new MutablePropertySources(environment.getPropertySources());
		List<PropertySource<?>> lastToFirst = new ArrayList<>(copy.stream().toList());
		Collections.reverse(lastToFirst);
		String next = null;
		for (PropertySource<?> source : lastToFirst) {
			if (!this.environmentNames.contains(source.getName())) {
				if (next != null) {
					sources.addBefore(next, source);
				}
				else {
					sources.addLast(source);
				}
			}
			if (sources.contains(source.getName())) {
				next = source.getName();
			}
		}
		return sources;
	}

}
