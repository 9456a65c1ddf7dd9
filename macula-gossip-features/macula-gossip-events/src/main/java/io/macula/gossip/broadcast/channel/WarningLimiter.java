package io.macula.gossip.broadcast.channel;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.concurrent.LogThrottle;
import org.jspecify.annotations.Nullable;

/**
 * Limits the warnings of one kind. A subject, such as a node, is reported once an hour.
 * New subjects are reported at one per second after an initial burst. Not thread-safe.
 */
final class WarningLimiter {

	private static final int BURST = 32;

	private static final int MAX_SUBJECTS = 1024;

	private static final long REPEAT_NANOS = TimeUnit.HOURS.toNanos(1);

	private final Map<String, Long> loggedAt = new LinkedHashMap<>();

	private final LogThrottle throttle;

	WarningLimiter(long now) {
		this.throttle = new LogThrottle(BURST, Duration.ofSeconds(1), now);
	}

	/**
	 * Return the line to log, or {@code null} for none. A subject that is suppressed by
	 * the rate is reported when it occurs again.
	 */
	@Nullable String line(String subject, String message, long now) {
		Long before = this.loggedAt.get(subject);
		if (before != null && now - before < REPEAT_NANOS) {
			return null;
		}
		if (!this.throttle.allows(now)) {
			this.throttle.suppress();
			return null;
		}
		this.loggedAt.remove(subject);
		this.loggedAt.put(subject, now);
		if (this.loggedAt.size() > MAX_SUBJECTS) {
			this.loggedAt.remove(this.loggedAt.keySet().iterator().next());
		}
		return message + this.throttle.acquire(now);
	}

}
