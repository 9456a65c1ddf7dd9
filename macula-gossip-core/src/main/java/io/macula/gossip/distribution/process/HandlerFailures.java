package io.macula.gossip.distribution.process;

import java.time.Duration;

import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.LogThrottle;
import io.macula.gossip.support.logging.LogText;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Logs the exceptions of one handler. Other nodes can provoke them with every message,
 * and at any nesting depth, so at most one is logged per second, with a truncated stack
 * trace. Thread-safe.
 */
final class HandlerFailures {

	private static final Log logger = LogFactory.getLog(HandlerFailures.class);

	private static final int MESSAGE_LENGTH = 500;

	private static final int FRAMES = 20;

	private static final int CAUSES = 3;

	private final String name;

	private final LogThrottle throttle = new LogThrottle(1, Duration.ofSeconds(1), System.nanoTime());

	HandlerFailures(String name) {
		this.name = name;
	}

	synchronized void add(NodeName from, Throwable failure) {
		long now = System.nanoTime();
		if (!this.throttle.allows(now)) {
			this.throttle.suppress();
			return;
		}
		String more = this.throttle.acquire(now);
		logger.warn("The handler of '%s' failed on a message from %s%s: %s".formatted(this.name, from, more,
				describe(failure)));
	}

	/**
	 * Return a truncated form of what {@link Throwable#printStackTrace()} prints.
	 */
	static String describe(Throwable failure) {
		StringBuilder text = new StringBuilder();
		Throwable next = failure;
		for (int depth = 0; next != null && depth < CAUSES; depth++) {
			text.append((depth > 0) ? "\nCaused by: " : "").append(truncate(String.valueOf(next)));
			StackTraceElement[] frames = next.getStackTrace();
			for (int index = 0; index < Math.min(frames.length, FRAMES); index++) {
				text.append("\n\tat ").append(frames[index]);
			}
			if (frames.length > FRAMES) {
				text.append("\n\t... ").append(frames.length - FRAMES).append(" more");
			}
			next = next.getCause();
		}
		return text.toString();
	}

	private static String truncate(String text) {
		return LogText.sanitize(text, MESSAGE_LENGTH) + ((text.length() > MESSAGE_LENGTH) ? "..." : "");
	}

}
