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
 * Schedules the ticks of the loop. Ticks have increasing numbers, and one is pending at a time.
 * <p>
 * A scheduler may reject a tick, lose it, or run it late. An overdue tick is replaced, and whichever of the two runs first counts, so the loop makes progress even if every tick is late.
 * <p>
 * Guarded by the owner's lock, except for {@link #schedule(Tick)} and {@link #cancel()}. Those call the scheduler, and must be called without that lock, by one thread at a time.
 */
final class LoopTicks {

	private static final long FIRST_PATIENCE_NANOS = Duration.ofMillis(500).toNanos();

	private static final long LONGEST_PATIENCE_NANOS = Duration.ofMinutes(1).toNanos();

	private final TaskScheduler scheduler;

	private final LongSupplier time;

	private final LongConsumer tick;

	private final Consumer<Throwable> refused;

	private final long firstPatience;

	private long patience;

	private volatile long newest;

	private long oldestThatCounts = 1;

	private boolean underWay;

	/**
	 * Whether the scheduler rejected the last tick. If so, it is replaced after the initial timeout.
	 */
	private volatile boolean lastRefused;

	private long refusedSince;

	private long at;

	private @Nullable ScheduledFuture<?> future;

	/**
	 * Create an instance with no pending tick.
	 * @param scheduler runs the ticks
	 * @param time the monotonic clock for tick times, in nanoseconds
	 * @param interval the time between two announcements
	 * @param tick called for each tick, with its number
	 * @param refused receives what the scheduler throws, but only after it has failed for some time: a scheduler that is shutting down also rejects tasks, and the owner is stopped next
	 */
	LoopTicks(TaskScheduler scheduler, LongSupplier time, Duration interval, LongConsumer tick,
			Consumer<Throwable> refused) {
		this.scheduler = scheduler;
		this.time = time;
		this.tick = tick;
		this.refused = refused;
		this.firstPatience = Math.max(interval.toNanos(), FIRST_PATIENCE_NANOS);
		this.patience = this.firstPatience;
	}

	/**
	 * Request a tick.
	 * @param wanted when it should run
	 * @param now the current time
	 * @return the tick to schedule, or {@code null} if the pending one is early enough
	 */
	@Nullable Tick want(long wanted, long now) {
		if (this.underWay && this.at - wanted <= 0) {
			return replaceLost(now);
		}
		this.underWay = true;
		this.at = wanted;
		this.newest++;
		this.oldestThatCounts = this.newest;
		return new Tick(this.newest, wanted, true);
	}

	/**
	 * Request a replacement if the pending tick is overdue.
	 * @param now the current time
	 * @return the tick to schedule, or {@code null} if none is overdue
	 */
	@Nullable Tick replaceLost(long now) {
		if (!this.underWay || now - this.at <= (this.lastRefused ? this.firstPatience : this.patience)) {
			return null;
		}
		this.patience = Math.min(2 * this.patience, LONGEST_PATIENCE_NANOS);
		this.at = now;
		this.newest++;
		return new Tick(this.newest, now, false);
	}

	/**
	 * Record that the scheduler has run a tick.
	 * @return {@code false} if the tick is stale and must be ignored
	 */
	boolean arrived(long number, long now) {
		if (number < this.oldestThatCounts) {
			return false;
		}
		if (now - this.at < this.firstPatience) {
			this.patience = this.firstPatience;
		}
		this.underWay = false;
		this.oldestThatCounts = this.newest + 1;
		return true;
	}

	/**
	 * Submit a tick to the scheduler, unless a newer one has been requested.
	 */
	void schedule(Tick wanted) {
		if (wanted.number() != this.newest) {
			return;
		}
		try {
			if (wanted.instead()) {
				cancel();
			}
			Duration delay = Duration.ofNanos(Math.max(0, wanted.at() - this.time.getAsLong()));
			Instant time = this.scheduler.getClock().instant().plus(delay);
			this.future = this.scheduler.schedule(ThreadFaults.recordingErrors(() -> this.tick.accept(wanted.number())), time);
			this.lastRefused = false;
		}
		catch (RuntimeException | Error ex) {
			ThreadFaults.recordIfError(ex);
			// The tick counts as lost. If the scheduler is shutting down, the loop is
			// stopped next; otherwise the health indicator shows that it is not running.
			long now = this.time.getAsLong();
			if (!this.lastRefused) {
				this.refusedSince = now;
				this.lastRefused = true;
			}
			else if (now - this.refusedSince >= this.firstPatience) {
				this.refused.accept(ex);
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
	 * @param instead whether it cancels the previous tick
	 */
	record Tick(long number, long at, boolean instead) {

	}

}
