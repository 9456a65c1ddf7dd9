package io.macula.gossip.autoconfigure.binding;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;

/**
 * Recognizes the variables of a {@code .env} file that is both imported and exported. The
 * imported ones bind to nothing, but the exported ones take effect.
 */
final class ExportedVariables {

	/**
	 * A value with what a shell removes and Spring Boot keeps: quotes, trailing
	 * whitespace and a comment.
	 */
	private static final Pattern SHELL_VALUE = Pattern.compile("([\"']?)(.*?)\\1\\s*(\\s#.*)?");

	private ExportedVariables() {
	}

	/**
	 * Return whether a property has the value of a variable in a file.
	 * @param variable the variable, whose name is one word
	 * @param property the property that it stands for, without an index or map key
	 */
	static boolean hasSameValue(ConfigurationProperty variable, ConfigurationPropertyName property,
			Environment environment) {
		Binder binder = Binder.get(environment);
		String text = environment.resolvePlaceholders(variable.getValue().toString());
		Matcher shell = SHELL_VALUE.matcher(text);
		String value = shell.matches() ? shell.group(2) : text;
		if (property.equals(Setting.METADATA)) {
			return binder.bind(property, Bindable.mapOf(String.class, String.class))
				.orElseGet(Map::of)
				.entrySet()
				.stream()
				.anyMatch((entry) -> entry.getValue().equals(value) && Placeholders.normalize(property + entry.getKey())
					.equals(Placeholders.normalize(variable.getName().toString())));
		}
		return binder.bind(property, Bindable.of(String.class))
			.map(List::of)
			.orElseGet(() -> binder.bind(property, Bindable.listOf(String.class)).orElseGet(List::of))
			.contains(value);
	}

}
