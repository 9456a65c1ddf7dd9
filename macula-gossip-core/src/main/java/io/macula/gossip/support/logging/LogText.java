package io.macula.gossip.support.logging;

import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Makes text from another node or from a user fit for one line of a log.
 */
public final class LogText {

	private static final int MAX_LENGTH = 300;

	private static final Pattern CONTROL = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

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
		return CONTROL.matcher(whole.substring(0, Math.min(whole.length(), maxLength))).replaceAll("?");
	}

	/**
	 * Make an exception fit for the log, although its messages may quote another node.
	 * @return the exception, or a copy with the same stack traces if one of its messages
	 * has a control character
	 */
	public static Throwable sanitizeMessages(Throwable failure) {
		return SanitizedException.of(failure);
	}

	static boolean isClean(@Nullable String text) {
		return text == null || !CONTROL.matcher(text).find();
	}

}
