package io.macula.gossip.autoconfigure.binding;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

import io.macula.gossip.feature.Advisory;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.PlaceholderResolutionException;
import org.springframework.util.PropertyPlaceholderHelper;
import org.springframework.util.StringUtils;

/**
 * Logs each empty environment variable that hides a configured value. Compose passes an
 * unset variable as an empty one. That is also how a value is cleared on purpose, so the
 * level is INFO. No line contains a value.
 */
public final class EmptyVariables implements BeanFactoryPostProcessor {

	private static final Log logger = LogFactory.getLog(EmptyVariables.class);

	private static final ConfigurationPropertyName ENABLED = Setting.PREFIX.append("enabled");

	/**
	 * Runs before the application's beans, which can fail for lack of the starter's.
	 */
	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		Advisory.check("the environment variables", () -> report(
				beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, ConfigurableEnvironment.class)));
	}

	private static void report(ConfigurableEnvironment environment) {
		if (environment.getPropertySources().stream().noneMatch(EmptyVariables::hasEmptyVariable)) {
			return;
		}
		List<ConfigurationPropertySource> preceding = new ArrayList<>();
		Set<ConfigurationPropertyName> seen = new HashSet<>();
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
			for (ConfigurationProperty configured : properties(source)) {
				ConfigurationPropertyName name = withoutIndex(configured.getName());
				ConfigurationProperty variable = findEmptyVariable(name, preceding);
				if (variable != null && seen.add(name) && hasValue(configured, environment)) {
					logger.info(
							"The environment variable %s is empty, which hides the value of %s. Unset the variable to use that value."
								.formatted(nameOf(variable), Setting.describe(configured)));
				}
			}
			preceding.add(source);
		}
		// Any other empty value leaves the default in place
		ConfigurationProperty enabled = findEmptyVariable(ENABLED, preceding);
		if (enabled != null && !seen.contains(ENABLED)) {
			logger.info(
					"The environment variable %s is empty, which disables the starter. Unset the variable to join the cluster."
						.formatted(nameOf(enabled)));
		}
	}

	private static boolean hasEmptyVariable(PropertySource<?> source) {
		return source instanceof SystemEnvironmentPropertySource variables && variables.getSource()
			.entrySet()
			.stream()
			.anyMatch((variable) -> variable.getKey().toUpperCase(Locale.ROOT).contains("GOSSIP")
					&& String.valueOf(variable.getValue()).isBlank());
	}

	private static List<ConfigurationProperty> properties(ConfigurationPropertySource source) {
		return (source instanceof IterableConfigurationPropertySource names) ? names.stream()
			.filter(Setting.PREFIX::isAncestorOf)
			.flatMap((name) -> Stream.ofNullable(source.getConfigurationProperty(name)))
			.toList() : List.of();
	}

	private static ConfigurationPropertyName withoutIndex(ConfigurationPropertyName name) {
		return name.isNumericIndex(name.getNumberOfElements() - 1) ? name.getParent() : name;
	}

	/**
	 * Return the property that takes effect, if it is an empty variable.
	 */
	private static @Nullable ConfigurationProperty findEmptyVariable(ConfigurationPropertyName name,
			List<ConfigurationPropertySource> sources) {
		for (ConfigurationPropertySource source : sources) {
			ConfigurationProperty property = source.getConfigurationProperty(name);
			if (property == null) {
				if (source.getConfigurationProperty(name.append("[1]")) != null) {
					return null;
				}
				property = source.getConfigurationProperty(name.append("[0]"));
			}
			if (property != null) {
				return (source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource
						&& property.getValue().toString().isBlank()) ? property : null;
			}
		}
		return null;
	}

	/**
	 * A file often refers to the variable itself, which leaves only the default of that
	 * placeholder to hide.
	 */
	private static boolean hasValue(ConfigurationProperty configured, Environment environment) {
		try {
			String value = new PropertyPlaceholderHelper("${", "}", ":", '\\', true)
				.replacePlaceholders(configured.getValue().toString(), (name) -> {
					String resolved = environment.getProperty(name);
					return StringUtils.hasText(resolved) ? resolved : null;
				});
			return !value.isBlank() && !value.startsWith("${");
		}
		catch (PlaceholderResolutionException ex) {
			// It refers to a property that is set, and that has a placeholder of its own
			return true;
		}
	}

	private static String nameOf(ConfigurationProperty variable) {
		String name = (variable.getOrigin() instanceof PropertySourceOrigin origin) ? origin.getPropertyName()
				: variable.getName().toString();
		return name.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
	}

}
