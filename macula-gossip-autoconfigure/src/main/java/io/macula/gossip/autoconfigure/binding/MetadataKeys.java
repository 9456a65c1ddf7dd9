package io.macula.gossip.autoconfigure.binding;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.macula.gossip.support.logging.LogText;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Finds the metadata keys from which Spring Boot removes characters, because they are not
 * in brackets. That includes a leading dash. The keys stay as they are bound, since other
 * nodes may rely on them.
 */
final class MetadataKeys {

	private static final Pattern WITHOUT_BRACKETS = Pattern.compile("(?i)macula\\.gossip\\.metadata\\.([^\\[\\]]+)");

	private MetadataKeys() {
	}

	/**
	 * Return one warning for all such keys.
	 */
	static Optional<String> warning(Iterable<ConfigurationPropertySource> sources) {
		Map<String, String> changed = new LinkedHashMap<>();
		for (ConfigurationPropertySource source : sources) {
			if (source.getUnderlyingSource() instanceof EnumerablePropertySource<?> names
					&& !(names instanceof SystemEnvironmentPropertySource)) {
				for (String name : names.getPropertyNames()) {
					Matcher key = WITHOUT_BRACKETS.matcher(name);
					if (key.matches() && !boundKey(name).equals(key.group(1))) {
						changed.put(LogText.sanitize(key.group(1)), boundKey(name));
					}
				}
			}
		}
		return changed.keySet()
			.stream()
			.findFirst()
			.map((first) -> "Spring Boot has removed characters from keys of macula.gossip.metadata: %1$s. To keep a key as it is, put it in brackets: \"[%2$s]\" in YAML, or metadata[%2$s] elsewhere."
				.formatted(describe(changed), first));
	}

	private static String boundKey(String name) {
		ConfigurationPropertyName bound = ConfigurationPropertyName.adapt(name, '.');
		return IntStream.range(Setting.METADATA.getNumberOfElements(), bound.getNumberOfElements())
			.mapToObj((index) -> bound.getElement(index, Form.ORIGINAL))
			.collect(Collectors.joining("."));
	}

	/**
	 * A key without an ASCII letter or digit is left out. If it is the only one, Spring
	 * Boot may fail before this warning.
	 */
	private static String describe(Map<String, String> changed) {
		return changed.entrySet()
			.stream()
			.map((key) -> key.getValue().isEmpty() ? "'%s' is left out".formatted(key.getKey())
					: "'%s' is published as '%s'".formatted(key.getKey(), key.getValue()))
			.collect(Collectors.joining(", "));
	}

}
