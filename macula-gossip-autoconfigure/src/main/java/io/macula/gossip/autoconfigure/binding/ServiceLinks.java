package io.macula.gossip.autoconfigure.binding;

import java.util.regex.Pattern;
import java.util.stream.StreamSupport;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Recognizes the variables that Kubernetes gives a pod for each service. Those of a
 * service named {@code macula-gossip} look like this library's properties.
 */
final class ServiceLinks {

	private static final Pattern ADDRESS = Pattern.compile("(tcp|udp|sctp)://\\S+:\\d+");

	private static final Pattern NAME = Pattern
		.compile(".*(\\.service\\.(host|port.*)|\\.port\\[\\d+]\\.(tcp|udp|sctp)(\\.(addr|port|proto))?)");

	private ServiceLinks() {
	}

	static boolean includes(ConfigurationPropertySource source, ConfigurationPropertyName name) {
		ConfigurationProperty property = (source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource)
				? source.getConfigurationProperty(name) : null;
		return property != null && (NAME.matcher(name.toString()).matches() || isAddress(property));
	}

	static boolean isAddress(ConfigurationProperty property) {
		return ADDRESS.matcher(property.getValue().toString()).matches();
	}

	/**
	 * Return the value that a property has without these variables.
	 */
	static @Nullable String hiddenValue(ConfigurationPropertyName name, BindContext context, Environment environment) {
		return new Binder(StreamSupport.stream(context.getSources().spliterator(), false)
			.filter((source) -> !includes(source, name))
			.toList(), new PropertySourcesPlaceholdersResolver(environment)).bind(name.toString(), String.class)
			.orElse(null);
	}

}
