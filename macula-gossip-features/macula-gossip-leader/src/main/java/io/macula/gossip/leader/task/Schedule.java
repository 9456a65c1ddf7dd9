package io.macula.gossip.leader.task;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * When a task runs.
 *
 * @param dueTimes its trigger, if it has one
 * @param period its fixed rate or delay, if it has one
 */
public record Schedule(@Nullable DueTimes dueTimes, @Nullable Duration period) {

	/**
	 * The schedule of a task that runs once.
	 */
	public static final Schedule ONCE = new Schedule(null, null);

	boolean isOnce() {
		return this.dueTimes == null && this.period == null;
	}

}
