package io.macula.gossip;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Hides the credentials in metadata, such as Spring Boot Admin's {@code user.password},
 * before it is shown.
 */
@Internal
public final class MaskedMetadata {

	private static final String MASK = "******";

	private static final Pattern SECRET_KEY = Pattern.compile(
			"(?i:password|passwd|passphrase|pwd|secret|token|credential|authorization|(?:api|access|private)[-_.]?key)");

	/** {@code //db:1433;user=app@shop} has a port and a parameter, but no password. */
	private static final Pattern URL_PASSWORD = Pattern.compile("(://[^/:@\\s]*+:)(?!\\d{1,5}[;?]\\w++=)[^/@\\s]++@");

	private static final String SECRET_NAME = "(?=[^?&;=/]*?" + SECRET_KEY + ")[^?&;=/]++=";

	/**
	 * A value ends only at the separator of its own syntax. SQL Server's can contain that
	 * inside braces.
	 */
	private static final Pattern SECRET_PARAMETER = Pattern
		.compile("([?&]" + SECRET_NAME + ")[^&]*+|(;" + SECRET_NAME + ")(?:\\s*+\\{(?:[^}]++|}})*+)?[^;]*+");

	private MaskedMetadata() {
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

	private static String maskUrl(String value) {
		return SECRET_PARAMETER.matcher(URL_PASSWORD.matcher(value).replaceAll("$1" + MASK + "@"))
			.replaceAll("$1$2" + MASK);
	}

}
