package io.macula.gossip.support;

import org.jspecify.annotations.Nullable;

/**
 * Makes text from another node or from a user fit for one line of a log.
 */
public final class LogText {

	private static final int MAX_LENGTH = 300;

	private LogText() {
	}

	/**
	 * Return an exception's message, or its type if it has none. The text is not
	 * sanitized.
	 */
	public static String messageOf(Throwable failure) {
		String message = failure.getMessage();
		return (message != null && !message.isBlank()) ? message : failure.getClass().getSimpleName();
	}

	/**
	 * Cut a text to 300 characters, and replace its control characters.
	 */
	public static String sanitize(@Nullable String text) {
		return sanitize(text, MAX_LENGTH);
	}

	public static String sanitize(@Nullable String text, int maxLength) {
		String whole = String.valueOf(text);
		return whole.substring(0, Math.min(whole.length(), maxLength)).replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
	}

}
