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
 * Warnings that whoever sends us datagrams can provoke: at most one a second, and one in
 * thirty seconds of each kind. How many were left out is told with the next one of the
 * kind, or by itself if none comes. Thread-safe.
 */
public final class RateLimitedLog {

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private static final Duration INTERVAL_PER_KIND = Duration.ofSeconds(30);

	private static final int MAX_FAILURES = 16;

	private final Log logger;

	private final LongSupplier nanoTime;

	private final Map<Kind, KindState> kinds = new EnumMap<>(Kind.class);

	private final Queue<String> noted = new ArrayDeque<>();

	private final Queue<Failure> failures = new ArrayDeque<>();

	private final LogThrottle overall;

	private volatile boolean waiting;

	public RateLimitedLog(Log logger, LongSupplier nanoTime) {
		this.logger = logger;
		this.nanoTime = nanoTime;
		this.overall = new LogThrottle(1, INTERVAL, nanoTime.getAsLong());
	}

	/**
	 * Warn, unless there were warnings enough.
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
	 * Have a warning logged by the next {@link #logNoted()}, unless there were warnings
	 * enough. For threads that must not wait for the log.
	 */
	public synchronized void note(Kind kind, Supplier<String> message) {
		String line = line(kind, message);
		if (line != null) {
			this.noted.add(line);
		}
		this.waiting = true;
	}

	/**
	 * Have a failure of our own logged by the next {@link #logNoted()}.
	 */
	public synchronized void note(String message, Throwable failure) {
		if (this.failures.size() < MAX_FAILURES) {
			this.failures.add(new Failure(message, failure));
		}
		this.waiting = true;
	}

	/**
	 * Log what was noted, and how many warnings were left out of kinds of which none came
	 * since. Call it every few seconds, where waiting for the log does no harm.
	 */
	public void logNoted() {
		if (!this.waiting) {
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
		String line = this.noted.poll();
		if (line != null) {
			return line;
		}
		long now = this.nanoTime.getAsLong();
		this.waiting = false;
		for (KindState state : this.kinds.values()) {
			if (state.throttle.suppressed() > 0) {
				this.waiting = true;
				if (allows(state, now)) {
					line = "%d similar messages were suppressed: %s".formatted(state.throttle.suppressed(), state.message);
					acquire(state, now);
					return line;
				}
			}
		}
		return null;
	}

	/**
	 * Logging is done without the lock: it may block, and nobody else must wait for it.
	 */
	private synchronized @Nullable String line(Kind kind, Supplier<String> message) {
		long now = this.nanoTime.getAsLong();
		KindState state = this.kinds.computeIfAbsent(kind, (key) -> new KindState(now));
		if (!allows(state, now)) {
			if (state.throttle.suppressed() == 0 && state.message.isEmpty()) {
				state.message = message.get();
			}
			state.throttle.suppress();
			this.waiting = true;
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
	 * What a warning is about.
	 */
	public enum Kind {

		MALFORMED, UNSIGNED, FORGED, STALE, FULL, CONFLICT, SEND, RECEIVE, REGISTRATION, NETWORK, SCHEDULER, LINK,
		EVENTS, LISTENER, INTERVAL, MESSAGES, MESSAGES_DROPPED, STALL

	}

	private static final class KindState {

		private final LogThrottle throttle;

		/**
		 * The last one that was logged.
		 */
		private String message = "";

		KindState(long now) {
			this.throttle = new LogThrottle(1, INTERVAL_PER_KIND, now);
		}

	}

	private record Failure(String message, Throwable cause) {

	}

}
