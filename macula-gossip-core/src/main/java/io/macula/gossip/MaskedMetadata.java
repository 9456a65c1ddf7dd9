package io.macula.gossip;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Hides the credentials in metadata, such as Spring Boot Admin's {@code user.password},
 * before it is shown.
 */
@Internal
public final class MaskedMetadata {

	private static final String MASK = "******";

	private static final Pattern SECRET_KEY = Pattern.compile(
			"(?i:password|passwd|passphrase|pwd|secret|token|credential|authorization|(?:api|access|private)[-_.]?key)");

	private static final Pattern URL_PASSWORD = Pattern.compile("(://[^/:@\\s]*+:)[^/@\\s]++(?=@)");

	/** {@code //db:1433;user=app@shop} has a port and a parameter, but no password. */
	private static final Pattern JDBC_PASSWORD = Pattern
		.compile("(://[^/:@\\s]*+:)(?!\\d{1,5}[;?]\\w++=)[^/@\\s]++(?=@)");

	/** A value in braces can contain a semicolon. */
	private static final String UP_TO_SEMICOLON = "(?:\\s*+\\{(?:[^}]++|}})*+)?[^;]*+";

	private static final List<Pattern> URL = List.of(URL_PASSWORD, parameter("?&", "[^&#\"]*+"),
			parameter(";", UP_TO_SEMICOLON));

	/** Drivers have separators of their own, and take any other character literally. */
	private static final List<Pattern> JDBC_URL = List.of(JDBC_PASSWORD, parameter("?&", "[^&]*+"),
			parameter(";:", UP_TO_SEMICOLON), parameter("(,", "[^,)]*+"));

	private MaskedMetadata() {
	}

	private static Pattern parameter(String separators, String value) {
		return Pattern.compile("([" + separators + "] *+(?=[\\w.%-]*?" + SECRET_KEY + ")[\\w.%-]++ *+=)" + value);
	}

	/**
	 * Mask the credentials in metadata.
	 * @param metadata the metadata
	 * @return a copy, sorted by key
	 */
	public static Map<String, String> of(Map<String, String> metadata) {
		Map<String, String> masked = new TreeMap<>();
		metadata.forEach((key, value) -> masked.put(key, SECRET_KEY.matcher(key).find() ? MASK : maskUrl(value)));
		return masked;
	}

	/**
	 * Only a service instance that the application creates can have a {@code null} value.
	 */
	private static String maskUrl(@Nullable String value) {
		String masked = String.valueOf(value);
		for (Pattern credential : masked.contains("jdbc:") ? JDBC_URL : URL) {
			masked = credential.matcher(masked).replaceAll("$1" + MASK);
		}
		return masked;
	}

}
