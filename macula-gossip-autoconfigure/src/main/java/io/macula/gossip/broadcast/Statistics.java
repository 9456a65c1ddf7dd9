package io.macula.gossip.broadcast;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Counts what became of the items of a channel, and warns once about each kind of
 * problem. Thread-safe.
 */
public final class Statistics {

	private static final Log logger = LogFactory.getLog(Broadcast.class);

	private static final int MAX_WARNINGS = 256;

	private static final int MAX_QUOTED = 300;

	private final Map<Result, LongAdder> counts = new EnumMap<>(Result.class);

	private final Set<String> warned = ConcurrentHashMap.newKeySet();

	Statistics() {
		Stream.of(Result.values()).forEach((result) -> this.counts.put(result, new LongAdder()));
	}

	public long get(Result result) {
		return adder(result).sum();
	}

	void count(Result result, long count) {
		adder(result).add(count);
	}

	/**
	 * Count an item that was not handed to the application, and warn if it is the first
	 * of its subject.
	 */
	public void discarded(Result result, String subject, String message) {
		count(result, 1);
		warnOnce(result + " " + subject, message);
	}

	public void warnOnce(String subject, String message) {
		if (this.warned.size() < MAX_WARNINGS && this.warned.add(quote(subject))) {
			logger.warn(message);
		}
	}

	/**
	 * Make text from another node fit for one line of a log.
	 */
	public static String quote(@Nullable String text) {
		String whole = String.valueOf(text);
		return whole.substring(0, Math.min(whole.length(), MAX_QUOTED)).replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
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
