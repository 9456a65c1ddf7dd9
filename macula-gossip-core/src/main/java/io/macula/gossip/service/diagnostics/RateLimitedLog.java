package io.macula.gossip.service.diagnostics;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.macula.gossip.concurrent.LogThrottle;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Rate-limits the warnings that any remote sender can provoke. At most one is logged per
 * second, and one of each kind per thirty seconds. The number of suppressed warnings is
 * logged with the next one of that kind, or separately if none follows. Thread-safe.
 */
public final class RateLimitedLog {

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private static final Duration INTERVAL_PER_KIND = Duration.ofSeconds(30);

	private static final int MAX_FAILURES = 16;

	private final Log logger;

	private final LongSupplier nanoTime;

	private final Map<Kind, KindState> kinds = new EnumMap<>(Kind.class);

	private final Queue<String> deferred = new ArrayDeque<>();

	private final Queue<Failure> failures = new ArrayDeque<>();

	private final LogThrottle overall;

	private volatile boolean pending;

	public RateLimitedLog(Log logger, LongSupplier nanoTime) {
		this.logger = logger;
		this.nanoTime = nanoTime;
		this.overall = new LogThrottle(1, INTERVAL, nanoTime.getAsLong());
	}

	/**
	 * Log a warning, unless it exceeds the rate limit.
	 * @return whether it was logged
	 */
	public boolean warn(Kind kind, Supplier<String> message) {
		String line = line(kind, message);
		if (line != null) {
			this.logger.warn(line);
		}
		return line != null;
	}

	/**
	 * Queue a warning for the next {@link #flush()}, unless it exceeds the rate limit.
	 * For threads that must not block on logging.
	 */
	public synchronized void defer(Kind kind, Supplier<String> message) {
		String line = line(kind, message);
		if (line != null) {
			this.deferred.add(line);
		}
		this.pending = true;
	}

	/**
	 * Queue an internal error for the next {@link #flush()}.
	 */
	public synchronized void defer(String message, Throwable failure) {
		if (this.failures.size() < MAX_FAILURES) {
			this.failures.add(new Failure(message, failure));
		}
		this.pending = true;
	}

	/**
	 * Log the queued entries, and the suppressed counts that no later warning has
	 * reported. Call this every few seconds from a thread that may block on logging.
	 */
	public void flush() {
		if (!this.pending) {
			return;
		}
		for (Failure failure = nextFailure(); failure != null; failure = nextFailure()) {
			this.logger.error(failure.message(), failure.cause());
		}
		for (String line = nextLine(); line != null; line = nextLine()) {
			this.logger.warn(line);
		}
	}

	private synchronized @Nullable Failure nextFailure() {
		return this.failures.poll();
	}

	private synchronized @Nullable String nextLine() {
		String line = this.deferred.poll();
		if (line != null) {
			return line;
		}
		long now = this.nanoTime.getAsLong();
		this.pending = false;
		for (KindState state : this.kinds.values()) {
			if (state.throttle.suppressed() > 0) {
				this.pending = true;
				if (allows(state, now)) {
					line = "%d similar messages were suppressed: %s".formatted(state.throttle.suppressed(),
							state.message);
					acquire(state, now);
					return line;
				}
			}
		}
		return null;
	}

	/**
	 * Return the line to log, or {@code null} if it is suppressed. The caller logs it
	 * outside the lock, because logging may block and must not hold up other threads.
	 */
	private synchronized @Nullable String line(Kind kind, Supplier<String> message) {
		long now = this.nanoTime.getAsLong();
		KindState state = this.kinds.computeIfAbsent(kind, (key) -> new KindState(now));
		if (!allows(state, now)) {
			if (state.throttle.suppressed() == 0 && state.message.isEmpty()) {
				state.message = message.get();
			}
			state.throttle.suppress();
			this.pending = true;
			return null;
		}
		state.message = message.get();
		return state.message + acquire(state, now);
	}

	private boolean allows(KindState state, long now) {
		return state.throttle.allows(now) && this.overall.allows(now);
	}

	private String acquire(KindState state, long now) {
		this.overall.acquire(now);
		return state.throttle.acquire(now);
	}

	/**
	 * The category of a warning. Each has its own rate limit.
	 */
	public enum Kind {

		MALFORMED, UNSIGNED, FORGED, STALE, FULL, CONFLICT, SEND, RECEIVE, REGISTRATION, NETWORK, SCHEDULER, LINK,
		EVENTS, LISTENER, INTERVAL, MESSAGES, MESSAGES_DROPPED, STALL, CHALLENGE, PROTOCOL, METADATA, UNTRUSTED_SENDER,
		UNTRUSTED_RECEIVER

	}

	private static final class KindState {

		private final LogThrottle throttle;

		/**
		 * The last logged message, or the first suppressed one if none has been logged.
		 */
		private String message = "";

		KindState(long now) {
			this.throttle = new LogThrottle(1, INTERVAL_PER_KIND, now);
		}

	}

	private record Failure(String message, Throwable cause) {

	}

}
