package io.macula.gossip.service.loop;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

import io.macula.gossip.concurrent.ThreadFaults;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.TaskScheduler;

/**
 * Schedules the ticks of the loop. Ticks have increasing numbers, and one is pending at a
 * time.
 * <p>
 * A scheduler may reject a tick, lose it, or run it late. An overdue tick is replaced,
 * and whichever of the two runs first counts, so the loop makes progress even if every
 * tick is late.
 * <p>
 * Guarded by the owner's lock, except for {@link #schedule(Tick)} and {@link #cancel()}.
 * Those call the scheduler, and must be called without that lock, by one thread at a
 * time.
 */
final class LoopTicks {

	private static final long INITIAL_TIMEOUT_NANOS = Duration.ofMillis(500).toNanos();

	private static final long MAX_TIMEOUT_NANOS = Duration.ofMinutes(1).toNanos();

	private final TaskScheduler scheduler;

	private final LongSupplier time;

	private final LongConsumer tick;

	private final Consumer<Throwable> rejected;

	private final long initialTimeout;

	private long timeout;

	private volatile long newest;

	private long oldestValid = 1;

	private boolean pending;

	/**
	 * Whether the scheduler rejected the last tick. If so, it is replaced after the
	 * initial timeout.
	 */
	private volatile boolean lastRejected;

	private long rejectedSince;

	private long at;

	private @Nullable ScheduledFuture<?> future;

	/**
	 * Create an instance with no pending tick.
	 * @param scheduler runs the ticks
	 * @param time the monotonic clock for tick times, in nanoseconds
	 * @param interval the time between two announcements
	 * @param tick called for each tick, with its number
	 * @param rejected receives what the scheduler throws, but only after it has failed
	 * for some time: a scheduler that is shutting down also rejects tasks, and the owner
	 * is stopped next
	 */
	LoopTicks(TaskScheduler scheduler, LongSupplier time, Duration interval, LongConsumer tick,
			Consumer<Throwable> rejected) {
		this.scheduler = scheduler;
		this.time = time;
		this.tick = tick;
		this.rejected = rejected;
		this.initialTimeout = Math.max(interval.toNanos(), INITIAL_TIMEOUT_NANOS);
		this.timeout = this.initialTimeout;
	}

	/**
	 * Request a tick.
	 * @param requested when it should run
	 * @param now the current time
	 * @return the tick to schedule, or {@code null} if the pending one is early enough
	 */
	@Nullable Tick request(long requested, long now) {
		if (this.pending && this.at - requested <= 0) {
			return replaceLost(now);
		}
		this.pending = true;
		this.at = requested;
		this.newest++;
		this.oldestValid = this.newest;
		return new Tick(this.newest, requested, true);
	}

	/**
	 * Request a replacement if the pending tick is overdue.
	 * @param now the current time
	 * @return the tick to schedule, or {@code null} if none is overdue
	 */
	@Nullable Tick replaceLost(long now) {
		if (!this.pending || now - this.at <= (this.lastRejected ? this.initialTimeout : this.timeout)) {
			return null;
		}
		this.timeout = Math.min(2 * this.timeout, MAX_TIMEOUT_NANOS);
		this.at = now;
		this.newest++;
		return new Tick(this.newest, now, false);
	}

	/**
	 * Record that the scheduler has run a tick.
	 * @return {@code false} if the tick is stale and must be ignored
	 */
	boolean arrived(long number, long now) {
		if (number < this.oldestValid) {
			return false;
		}
		if (now - this.at < this.initialTimeout) {
			this.timeout = this.initialTimeout;
		}
		this.pending = false;
		this.oldestValid = this.newest + 1;
		return true;
	}

	/**
	 * Submit a tick to the scheduler, unless a newer one has been requested.
	 */
	void schedule(Tick requested) {
		if (requested.number() != this.newest) {
			return;
		}
		try {
			if (requested.cancelsPrevious()) {
				cancel();
			}
			Duration delay = Duration.ofNanos(Math.max(0, requested.at() - this.time.getAsLong()));
			Instant time = this.scheduler.getClock().instant().plus(delay);
			this.future = this.scheduler
				.schedule(ThreadFaults.recordingErrors(() -> this.tick.accept(requested.number())), time);
			this.lastRejected = false;
		}
		catch (RuntimeException | Error ex) {
			ThreadFaults.recordIfError(ex);
			// The tick counts as lost. If the scheduler is shutting down, the loop is
			// stopped next; otherwise the health indicator shows that it is not running.
			long now = this.time.getAsLong();
			if (!this.lastRejected) {
				this.rejectedSince = now;
				this.lastRejected = true;
			}
			else if (now - this.rejectedSince >= this.initialTimeout) {
				this.rejected.accept(ex);
			}
		}
	}

	/**
	 * Cancel the most recently scheduled tick.
	 */
	void cancel() {
		ScheduledFuture<?> scheduled = this.future;
		if (scheduled != null) {
			scheduled.cancel(false);
		}
	}

	/**
	 * A tick to be scheduled.
	 *
	 * @param number its sequence number
	 * @param at when it should run
	 * @param cancelsPrevious whether it cancels the previous tick
	 */
	record Tick(long number, long at, boolean cancelsPrevious) {

	}

}
