package io.macula.gossip.actuate;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Hides the credentials in metadata, such as Spring Boot Admin's {@code user.password},
 * before it is shown.
 */
final class MaskedMetadata {

	private static final String MASK = "******";

	private static final Pattern SECRET_KEY = Pattern.compile(
			"(?i)password|passwd|passphrase|pwd|secret|token|credential|authorization|(api|access|private)[-_.]?key");

	private static final Pattern URL_PASSWORD = Pattern.compile("(://[^/:@\\s]*+:)[^/@\\s]++@");

	private MaskedMetadata() {
	}

	static Map<String, String> of(Map<String, String> metadata) {
		Map<String, String> masked = new TreeMap<>();
		metadata.forEach((key, value) -> masked.put(key,
				SECRET_KEY.matcher(key).find() ? MASK : URL_PASSWORD.matcher(value).replaceAll("$1" + MASK + "@")));
		return masked;
	}

}
