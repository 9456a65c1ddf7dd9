package io.macula.gossip.support.logging;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Stands in the log for an exception whose message has control characters. Its own
 * message names the original's type.
 */
final class SanitizedException extends RuntimeException {

	private static final int MAX_LENGTH = 10_000;

	/**
	 * Further causes are left out, because they could overflow the stack.
	 */
	private static final int MAX_EXCEPTIONS = 100;

	private SanitizedException(Throwable original, Set<Throwable> seen) {
		super(LogText.sanitize(original.toString(), MAX_LENGTH));
		setStackTrace(original.getStackTrace());
		Throwable cause = original.getCause();
		if (cause != null && seen.size() < MAX_EXCEPTIONS && seen.add(cause)) {
			initCause(new SanitizedException(cause, seen));
		}
		for (Throwable suppressed : original.getSuppressed()) {
			if (seen.size() < MAX_EXCEPTIONS && seen.add(suppressed)) {
				addSuppressed(new SanitizedException(suppressed, seen));
			}
		}
	}

	static Throwable of(Throwable failure) {
		return isClean(failure) ? failure : new SanitizedException(failure, startingWith(failure));
	}

	private static boolean isClean(Throwable failure) {
		Set<Throwable> seen = startingWith(failure);
		Deque<Throwable> open = new ArrayDeque<>(seen);
		for (Throwable next = open.poll(); next != null; next = open.poll()) {
			if (!LogText.isClean(next.getMessage())) {
				return false;
			}
			Stream.concat(Stream.ofNullable(next.getCause()), Stream.of(next.getSuppressed()))
				.filter(seen::add)
				.forEach(open::add);
		}
		return true;
	}

	private static Set<Throwable> startingWith(Throwable failure) {
		Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
		seen.add(failure);
		return seen;
	}

}
