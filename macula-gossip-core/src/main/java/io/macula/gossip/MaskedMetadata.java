package io.macula.gossip;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Hides metadata that may be a credential, such as Spring Boot Admin's
 * {@code user.password}, before it is shown or sent to an untrusted node. No list of
 * secret forms is complete, so a value is shown only if it has a plain form.
 */
@Internal
public final class MaskedMetadata {

	private static final String MASK = "******";

	private static final String TELLING_WORD = "password|passwd|passphrase|pwd|secret|token|credential|authorization|cookie|(?:api|access|account|private|signing|encryption)[-_. ]?key";

	/** {@code pass} counts only as a word of its own, unlike in {@code bypass}. */
	private static final Pattern SECRET_KEY = Pattern
		.compile("(?i:" + TELLING_WORD + ")|(?:(?<!\\p{L})(?i:pass)|Pass)(?![a-z])");

	/**
	 * A telling word before another one, a JSON Web Token, or more letters and digits
	 * than a word or a commit's id has.
	 */
	private static final Pattern SECRET_VALUE = Pattern
		.compile("(?i:" + TELLING_WORD + "|bearer)s?\\s+\\S|\\bBasic [A-Za-z0-9+/]{8,}$|\\beyJ|\\p{Alnum}{41}");

	private static final Pattern LONG_WORD = Pattern.compile("\\p{Alnum}{20,}");

	private static final Pattern RANDOM = Pattern.compile("(?=.*\\d.*\\d)(?=.*[a-z])(?=.*[A-Z]).*");

	/** Words, numbers, versions and paths. */
	private static final String TEXT = "[\\p{L}\\p{M}\\p{N}\\p{So}._+~*/\\\\()'!%-]";

	private static final String HOST = "(?:[\\p{L}\\p{N}._-]++|\\[[\\p{XDigit}:.]++(?:%[\\w.]++)?])";

	private static final Pattern PLAIN = Pattern
		.compile(String.join("|", "(?:[A-Za-z]:(?=[/\\\\](?!/)))?" + TEXT + "*+",
				// An address, an image with its version, and an IPv6 address or a time
				HOST + "(?::\\d{1,5})?", TEXT + "++:(?:v?\\d++\\.\\d[\\w.+-]*+|latest)", "#\\d{1,9}",
				"(?:\\p{XDigit}{0,4}:){2,7}[\\p{XDigit}.]{0,15}(?:%[\\w.]++|/\\d{1,3})?",
				"(?:[\\d-]{10}T)?\\d\\d:\\d\\d[\\d:.+Z-]*+",
				// A URL without user or query
				"(?:[A-Za-z][\\w+.-]*+:){1,3}//(?:" + HOST + "(?::\\d{1,5})?)?(?:/" + TEXT + "*+)?"));

	/** Under any other key, it cannot be told from {@code user:password}. */
	private static final Pattern IMAGE = Pattern
		.compile("(?:" + HOST + ":\\d{1,5}/)?[\\w./-]++(?::[\\w.-]++)?(?:@sha256:\\p{XDigit}{64})?");

	private static final Pattern SEPARATOR = Pattern.compile("[ ,]++");

	private MaskedMetadata() {
	}

	/**
	 * Mask each value that is not plain, or whose key names a credential.
	 * @param metadata the metadata
	 * @return a copy, sorted by key
	 */
	public static Map<String, String> of(Map<String, String> metadata) {
		Map<String, String> masked = new TreeMap<>();
		metadata.forEach((key, value) -> {
			// A service instance that the application creates can have a null value
			String text = String.valueOf(value);
			masked.put(key, (reason(key, text) != null) ? MASK : text);
		});
		return masked;
	}

	/**
	 * Explain the values that {@link #of} masks.
	 * @param metadata the metadata
	 * @return the reason for each key whose value is masked
	 */
	public static Map<String, String> reasons(Map<String, String> metadata) {
		Map<String, String> reasons = new TreeMap<>();
		metadata.forEach((key, value) -> {
			String reason = reason(key, value);
			if (reason != null || value.equals(MASK)) {
				reasons.put(key, (reason != null) ? reason : "its node sends it masked");
			}
		});
		return reasons;
	}

	private static @Nullable String reason(String key, String value) {
		if (SECRET_KEY.matcher(key).find()) {
			return "its key suggests a credential";
		}
		if (key.toLowerCase(Locale.ROOT).endsWith("image") && IMAGE.matcher(value).matches() && !hasRandomWord(value)) {
			return null;
		}
		if (!SEPARATOR.splitAsStream(value).allMatch(PLAIN.asMatchPredicate())) {
			return "it could hold a credential: it has punctuation that no plain text, address or version has";
		}
		if (SECRET_VALUE.matcher(value).find() || hasRandomWord(value)) {
			return "it could hold a credential: it has a word such as 'token', or a long random one";
		}
		return null;
	}

	private static boolean hasRandomWord(String value) {
		return LONG_WORD.matcher(value).results().map(MatchResult::group).anyMatch(RANDOM.asMatchPredicate());
	}

}
