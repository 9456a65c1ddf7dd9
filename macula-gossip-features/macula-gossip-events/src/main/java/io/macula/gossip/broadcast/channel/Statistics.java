package io.macula.gossip.broadcast.channel;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

import io.macula.gossip.support.logging.LogText;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Counts what became of the items of a channel, and logs problems at a limited rate.
 * Thread-safe.
 */
public final class Statistics {

	private static final Log logger = LogFactory.getLog(Channel.LOGGER);

	private static final int MAX_LIMITATIONS = 64;

	private final Map<Result, LongAdder> counts = new EnumMap<>(Result.class);

	private final Map<String, WarningLimiter> limiters = new HashMap<>();

	private final Set<String> limitations = new CopyOnWriteArraySet<>();

	public Statistics() {
		Stream.of(Result.values()).forEach((result) -> this.counts.put(result, new LongAdder()));
	}

	public long get(Result result) {
		return adder(result).sum();
	}

	public void count(Result result, long count) {
		adder(result).add(count);
	}

	/**
	 * Count an item that was not handed to the application, and warn about it.
	 */
	public void discarded(Result result, String subject, String message) {
		count(result, 1);
		warn(result.name(), subject, message);
	}

	/**
	 * Log a warning, unless its subject was reported recently.
	 * @param kind a constant; each kind has its own rate limit
	 * @param subject the node, cache or event that the warning is about
	 * @param message the warning
	 */
	public void warn(String kind, String subject, String message) {
		String line;
		synchronized (this.limiters) {
			long now = System.nanoTime();
			line = this.limiters.computeIfAbsent(kind, (key) -> new WarningLimiter(now))
				.line(LogText.sanitize(subject), message, now);
		}
		if (line != null) {
			logger.warn(line);
		}
	}

	/**
	 * Report once what the channel cannot do for this application, and keep that for the
	 * endpoint.
	 */
	public void limitation(String message) {
		if (this.limitations.size() >= MAX_LIMITATIONS && !this.limitations.contains(message)) {
			warn("limitation", message, message);
		}
		else if (this.limitations.add(message)) {
			logger.warn(message);
		}
	}

	public List<String> limitations() {
		return List.copyOf(this.limitations);
	}

	private LongAdder adder(Result result) {
		return Objects.requireNonNull(this.counts.get(result));
	}

	/**
	 * What became of an item.
	 */
	public enum Result {

		/**
		 * This node published it.
		 */
		PUBLISHED,

		/**
		 * A node did not confirm it. Counted for each such node.
		 */
		UNREACHABLE,

		/**
		 * It arrived from another node.
		 */
		RECEIVED,

		/**
		 * It was meant for this node, but did not arrive or found the queue full.
		 */
		MISSED,

		/**
		 * This node has no type for its name.
		 */
		UNKNOWN,

		/**
		 * It could not be converted.
		 */
		UNREADABLE,

		/**
		 * Its sender is not trusted, or its kind is not allowed.
		 */
		REFUSED

	}

}
