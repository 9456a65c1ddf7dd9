package io.macula.gossip.autoconfigure.binding;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.macula.gossip.service.config.KeyChecks;
import org.jspecify.annotations.Nullable;

/**
 * Finds values that are valid but probably not what was meant.
 */
final class ValueWarnings {

	private static final Pattern OTHER_VARIABLE_SYNTAX = Pattern
		.compile("\\$[A-Z][A-Z_]+|\\$\\(\\w+\\)|%[A-Z][A-Z_]+%");

	private static final Pattern QUOTED = Pattern.compile("([\"']).+\\1");

	private static final Pattern BARE_NUMBER = Pattern.compile("\\+?[1-9]\\d{0,8}");

	private static final long MIN_PLAUSIBLE_MILLIS = 100;

	/**
	 * About the square root of 1000: a number this much below the default is closer to it
	 * when read as seconds.
	 */
	private static final long IMPLAUSIBLE_RATIO = 30;

	private ValueWarnings() {
	}

	/**
	 * Return the problems of a value, each as the rest of a sentence about the property.
	 */
	static List<String> of(Setting setting) {
		List<String> problems = new ArrayList<>();
		String text = setting.text();
		if (UnquotedValues.wasChanged(setting)) {
			problems.add("was read as a number or boolean, which changed its value. Put the value in quotes.");
		}
		if (setting.isKey() && !setting.isOwnKey()) {
			addAcceptedKeyProblem(setting, problems);
		}
		if (setting.isKey()) {
			addEncodingProblem(text, problems);
		}
		if (!setting.isKey() && OTHER_VARIABLE_SYNTAX.matcher(text).matches()) {
			problems.add(
					"looks like a variable that was not expanded, and is used as literal text. Spring expands only ${NAME}.");
		}
		if (setting.isKey() && setting.target().getType().toClass() == String.class && !text.isBlank()) {
			addKeyProblems(text, problems);
		}
		if (setting.isKey() && setting.target().getType().toClass() == List.class && !text.isBlank()
				&& (text.contains(",") || !text.equals(text.trim()))) {
			problems.add(
					"is split at commas, and whitespace around each key is removed, unlike a single key. To keep a key as it is, set %s[0], or the variable MACULA_GOSSIP_%s_0."
						.formatted(setting.property().getName(),
								setting.shortName().replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT)));
		}
		if (Setting.isMetadata(setting.property().getName()) && text.endsWith(" ")) {
			problems.add("ends with a space, which other nodes receive as part of the value.");
		}
		if (setting.target().getType().toClass() == Duration.class
				&& looksLikeSeconds(text.strip(), setting.target().getValue())) {
			problems.add("has no unit, so it means %1$s milliseconds. Write %1$ss for seconds, or %1$sms to keep it."
				.formatted(text.strip()));
		}
		return problems;
	}

	/**
	 * Such a text fails as the node's own key. It stays accepted, so that a cluster can
	 * change to another.
	 */
	private static void addAcceptedKeyProblem(Setting setting, List<String> problems) {
		Stream.concat(Stream.of(setting.text()), Stream.of(setting.text().split(",")))
			.map((key) -> setting.isUnresolvedUrl() ? KeyChecks.unresolved() : KeyChecks.find(setting.shortName(), key))
			.filter(Objects::nonNull)
			.findFirst()
			.ifPresent((mistake) -> problems.add(mistake.problem()
					+ " It admits any node that has the same text, so remove it once yours have a new key."));
	}

	private static void addEncodingProblem(String key, List<String> problems) {
		if (!key.contains("\uFFFD") && IntStream.range(0, key.length())
			.anyMatch((i) -> key.charAt(i) > 127 && !isOuterWhitespace(key, i))) {
			problems.add(
					"is not ASCII, so the key depends on the encoding in which it is read. A host with another locale, or one that reads it from a .properties file, may be unable to join. Change to an ASCII key on every node, such as the output of 'openssl rand -hex 32'.");
		}
	}

	/**
	 * Such a character has a warning of its own.
	 */
	private static boolean isOuterWhitespace(String key, int index) {
		return (index == 0 || index == key.length() - 1) && whitespace(key.charAt(index)) != null;
	}

	private static void addKeyProblems(String key, List<String> problems) {
		String consequence = " part of the key, so nodes with the plain key cannot join.";
		String first = whitespace(key.charAt(0));
		String last = whitespace(key.charAt(key.length() - 1));
		if (first != null) {
			problems.add("starts with " + first + ". It is" + consequence);
		}
		if (last != null) {
			problems.add("ends with " + last + ". It is" + consequence);
		}
		if (QUOTED.matcher(key).matches()) {
			problems.add("is enclosed in quotes. They are" + consequence);
		}
	}

	private static @Nullable String whitespace(char character) {
		return switch (character) {
			case ' ' -> "a space";
			case '\t' -> "a tab";
			case '\n', '\r' -> "a line break";
			case '\u00A0' -> "a non-breaking space";
			default -> (Character.isWhitespace(character) || Character.getType(character) == Character.FORMAT)
					? "an invisible character" : null;
		};
	}

	private static boolean looksLikeSeconds(String text, @Nullable Supplier<?> defaultValue) {
		long defaultMillis = (defaultValue != null && defaultValue.get() instanceof Duration duration)
				? duration.toMillis() : 0;
		return BARE_NUMBER.matcher(text).matches()
				&& Long.parseLong(text) < Math.max(MIN_PLAUSIBLE_MILLIS, defaultMillis / IMPLAUSIBLE_RATIO);
	}

}
