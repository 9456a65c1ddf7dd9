package io.macula.gossip.autoconfigure.binding;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.boot.origin.TextResourceOrigin.Location;
import org.springframework.core.io.Resource;

/**
 * Detects values that a YAML or JSON parser changed, such as {@code 1.10} to {@code 1.1}
 * or {@code 0123} to {@code 83}, by comparing them with the text that was written.
 */
final class UnquotedValues {

	/**
	 * A plain YAML scalar, after its anchor and tag if it has them.
	 */
	private static final Pattern YAML_SCALAR = Pattern.compile("(?:[&!]\\S+\\s+)*([\\w.:+-]+)");

	private static final Pattern JSON_NUMBER = Pattern
		.compile("[:,\\[]\\s*(-?\\d+(?:\\.\\d+)?(?:[eE][+-]?\\d+)?)\\s*(?=[,\\]}])");

	private static final Pattern OCTAL = Pattern.compile("0\\d+");

	private UnquotedValues() {
	}

	static boolean wasChanged(Setting setting) {
		Object value = setting.property().getValue();
		if (!(value instanceof Number || value instanceof Boolean)) {
			return false;
		}
		String written = written(setting.property().getOrigin(), value);
		if (written == null) {
			// A configuration server, for example, does not pass the text on
			return setting.isKey();
		}
		if (setting.isText()) {
			return !written.equals(value.toString());
		}
		return OCTAL.matcher(written).matches() && !new BigInteger(written).toString().equals(value.toString());
	}

	private static @Nullable String written(@Nullable Origin origin, Object value) {
		if (origin instanceof TextResourceOrigin text) {
			return readYaml(text.getResource(), text.getLocation());
		}
		if (origin instanceof PropertySourceOrigin source) {
			return (source.getPropertySource().getProperty(source.getPropertyName()) instanceof String json)
					? readJson(json, value) : written(source.getOrigin(), value);
		}
		return null;
	}

	private static @Nullable String readYaml(@Nullable Resource resource, @Nullable Location location) {
		if (resource == null || location == null) {
			return null;
		}
		try {
			String line = resource.getContentAsString(StandardCharsets.UTF_8)
				.replace("\uFEFF", "")
				.lines()
				.skip(location.getLine())
				.findFirst()
				.orElse("");
			if (location.getColumn() >= line.codePointCount(0, line.length())) {
				return null;
			}
			Matcher scalar = YAML_SCALAR.matcher(line.substring(line.offsetByCodePoints(0, location.getColumn())));
			return scalar.lookingAt() ? scalar.group(1) : null;
		}
		catch (IOException ex) {
			return null;
		}
	}

	/**
	 * JSON has no line and column, so look for a number that parses to this value. Only
	 * fractions can change.
	 */
	private static String readJson(String json, Object value) {
		return JSON_NUMBER.matcher(json)
			.results()
			.map((number) -> number.group(1))
			.filter((number) -> !number.matches("-?\\d+") && Double.valueOf(number).equals(value)
					&& !number.equals(value.toString()))
			.findFirst()
			.orElse(value.toString());
	}

}
