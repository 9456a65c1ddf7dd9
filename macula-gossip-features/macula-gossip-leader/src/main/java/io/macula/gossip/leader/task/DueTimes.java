package io.macula.gossip.leader.task;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.TriggerContext;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.PeriodicTrigger;
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * Wraps a task's trigger, and remembers the due time of each run that it schedules.
 * Thread-safe.
 */
public final class DueTimes implements Trigger {

	/** A scheduler may start a run slightly before the clock reaches its time. */
	private static final Duration EARLY = Duration.ofMillis(50);

	private static final int MAX_PENDING = 16;

	private static final int MAX_COUNTED = 100_000;

	private final Trigger trigger;

	/**
	 * The runs that have not started. With virtual threads, the trigger moves on before a
	 * run starts, so there can be several.
	 */
	private final Deque<Instant> pending = new ArrayDeque<>(2);

	private volatile Clock clock;

	private volatile boolean ended;

	public DueTimes(Trigger trigger, Clock clock) {
		this.trigger = trigger;
		this.clock = clock;
	}

	@Override
	public @Nullable Instant nextExecution(TriggerContext context) {
		Instant due = this.trigger.nextExecution(context);
		// Spring's router does not pass on the clock of its target
		this.clock = context.getClock();
		if (due != null) {
			// Like any time between two seconds, it is then not shared
			add(meansAtOnce(due) ? due.plusNanos(1) : due);
		}
		this.ended = due == null;
		return due;
	}

	/**
	 * Return whether an application's trigger has given a past time, as for overdue work.
	 * A later run on another leader does not stand for that one.
	 */
	private boolean meansAtOnce(Instant due) {
		return !(this.trigger instanceof CronTrigger) && due.isBefore(now().minusSeconds(1));
	}

	private synchronized void add(Instant due) {
		this.pending.add(due);
		if (this.pending.size() > MAX_PENDING) {
			this.pending.remove();
		}
	}

	Instant now() {
		return this.clock.instant();
	}

	/**
	 * Take the due time of the run that is starting.
	 * @return {@code null} if the instances do not share it. A trigger that counts from
	 * its own last run gives a time between two seconds.
	 */
	synchronized @Nullable Instant take() {
		Instant latest = now().plus(EARLY);
		Instant due = this.pending.stream()
			.filter((time) -> !time.isAfter(latest))
			.reduce((first, second) -> second)
			.orElse(this.pending.peek());
		this.pending.remove(due);
		return (due != null && due.getNano() == 0 && !(this.trigger instanceof PeriodicTrigger)) ? due : null;
	}

	/**
	 * Return a time, or the moment before the first run after {@code due} that is yet to
	 * start, if that is earlier.
	 */
	synchronized Instant beforePending(Instant due, Instant time) {
		return this.pending.stream()
			.filter((pending) -> pending.isAfter(due) && !pending.isAfter(time))
			.findFirst()
			.map((pending) -> pending.minusMillis(1))
			.orElse(time);
	}

	/**
	 * Return whether the trigger has ended, and its last run has started.
	 */
	synchronized boolean isExhausted() {
		return this.ended && this.pending.isEmpty();
	}

	synchronized boolean isPending(Instant due) {
		return this.pending.contains(due);
	}

	/**
	 * Return the due times after one time, up to and including another. Only a cron
	 * trigger is asked, because any other may have side effects.
	 */
	List<Instant> between(Instant after, Instant until) {
		if (!isPlainCron()) {
			return List.of();
		}
		return Stream.iterate(next(after), (due) -> !due.isAfter(until), this::next).limit(MAX_COUNTED).toList();
	}

	/**
	 * A subclass can have state, as when it ends after some runs.
	 */
	private boolean isPlainCron() {
		return this.trigger.getClass() == CronTrigger.class;
	}

	private Instant next(Instant after) {
		SimpleTriggerContext context = new SimpleTriggerContext(this.clock);
		context.update(after, after, after);
		return Objects.requireNonNullElse(this.trigger.nextExecution(context), Instant.MAX);
	}

	/**
	 * Return whether another run is due within a minute of one.
	 */
	boolean isFrequent(Instant due) {
		return isPlainCron() && !next(due).isAfter(due.plus(Duration.ofMinutes(1)));
	}

	@Override
	public String toString() {
		return this.trigger.toString();
	}

}
