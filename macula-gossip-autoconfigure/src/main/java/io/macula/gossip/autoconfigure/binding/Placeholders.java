package io.macula.gossip.autoconfigure.binding;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;
import org.springframework.util.PlaceholderResolutionException;

/**
 * The placeholders in configured values. Spring Boot binds an unresolved one as literal
 * text, which would turn <code>${SECRET}</code> into a key that anyone can guess. Not
 * thread-safe.
 */
final class Placeholders {

	private static final Pattern VARIABLE = Pattern.compile("\\$\\{([A-Za-z_][\\w.-]*)[:}]");

	private final Environment environment;

	private final Set<String> referenced = new HashSet<>();

	Placeholders(Environment environment) {
		this.environment = environment;
	}

	/**
	 * Return the name of a variable that the value refers to and that is not set. Text
	 * that only resembles a placeholder, as a random key may, is not one.
	 */
	@Nullable String findUnresolved(Setting setting) {
		String raw = setting.property().getValue().toString();
		variables(raw).forEach((name) -> this.referenced.add(normalize(name)));
		try {
			this.environment.resolveRequiredPlaceholders(raw);
			return null;
		}
		catch (PlaceholderResolutionException ex) {
			// A placeholder configurer may have resolved what the environment cannot
			return variables(setting.text()).contains(ex.getPlaceholder()) ? ex.getPlaceholder() : null;
		}
	}

	/**
	 * Return whether one of the values seen so far refers to the given property or
	 * environment variable.
	 */
	boolean isReferenced(ConfigurationPropertyName name) {
		return this.referenced.contains(normalize(name.toString()));
	}

	/**
	 * Return whether a variable's name may be shown. Within a key, text that looks like a
	 * placeholder may be part of the key.
	 */
	static boolean mayShow(Setting setting, String variable) {
		return !setting.isKey() || Stream.of(setting.property().getValue().toString().split(","))
			.anyMatch((entry) -> entry.strip().equals("${" + variable + "}"));
	}

	/**
	 * Only the system environment turns underscores into dots. Other sources drop them.
	 */
	static String normalize(String name) {
		return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
	}

	private static List<String> variables(String text) {
		return VARIABLE.matcher(text).results().map((match) -> match.group(1)).toList();
	}

}
