package io.macula.gossip.distribution.epmd;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * A cached NAMES or DUMP response. All clients share one array until a name is added or
 * removed, because many clients may request it at once and never read it. If a long list
 * changes constantly, clients get a stale copy, which bounds the memory held for them.
 * Not thread-safe.
 */
final class CachedListing {

	/**
	 * Maximum number of bytes regenerated per period: about 600 lists of 200 nodes.
	 */
	static final int MAX_BYTES_PER_PERIOD = 8 * 1024 * 1024;

	/**
	 * The default time that a client has to read its response.
	 */
	static final Duration PERIOD = Duration.ofSeconds(10);

	private final Supplier<byte[]> writer;

	private final LongSupplier clock;

	private byte @Nullable [] written;

	private boolean outdated;

	private long periodStart;

	private long bytes;

	/**
	 * Create a cached response.
	 * @param writer generates the response
	 * @param clock a monotonic clock, in nanoseconds
	 */
	CachedListing(Supplier<byte[]> writer, LongSupplier clock) {
		this.writer = writer;
		this.clock = clock;
		this.periodStart = clock.getAsLong();
	}

	/**
	 * Mark the response as stale, after a name was added or removed.
	 */
	void changed() {
		this.outdated = true;
	}

	/**
	 * Return the response.
	 * @return a shared array, which must not be modified
	 */
	byte[] get() {
		byte[] cached = this.written;
		if (cached != null && (!this.outdated || isBudgetExhausted())) {
			return cached;
		}
		byte[] fresh = this.writer.get();
		this.bytes += fresh.length;
		this.written = fresh;
		this.outdated = false;
		return fresh;
	}

	private boolean isBudgetExhausted() {
		long now = this.clock.getAsLong();
		if (now - this.periodStart >= PERIOD.toNanos()) {
			this.periodStart = now;
			this.bytes = 0;
		}
		return this.bytes >= MAX_BYTES_PER_PERIOD;
	}

}
