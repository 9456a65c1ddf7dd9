package io.macula.gossip.leader.election;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.macula.gossip.leader.job.CronSchedule;
import io.macula.gossip.leader.job.DeclaredJob;

/**
 * Finds the cron runs that happened nowhere, and the calls that would repeat one.
 * Instances share the time up to which each schedule is accounted for, which is usually
 * that of its last run. A run is missed if it was due after that time, and this instance
 * has passed over it. It has no clock. Not thread-safe.
 */
final class CronRuns {

	/** A scheduler may call slightly before the wall clock reaches the due time. */
	private static final long EARLY_MILLIS = 20;

	private static final int MAX_COUNTED = 100_000;

	private final Map<String, State> schedules = new LinkedHashMap<>();

	/**
	 * The reported times of other schedules. One may be this instance's own, in the zone
	 * of a scheduler that Spring has not chosen yet.
	 */
	private final Map<String, Long> unmatched = new HashMap<>();

	void declare(DeclaredJob job, long now) {
		List<String> declarations = job.schedules().stream().map(CronSchedule::declaration).toList();
		this.schedules.values()
			.removeIf((state) -> state.schedule.job().equals(job.name())
					&& !declarations.contains(state.schedule.declaration()));
		for (CronSchedule schedule : job.schedules()) {
			// The scheduler's zone is known later, and what is accounted for stays
			State state = this.schedules.computeIfAbsent(schedule.declaration(), (key) -> new State(schedule, now));
			if (!state.schedule.zone().equals(schedule.zone())) {
				state.merge(this.unmatched.getOrDefault(schedule.key(), 0L));
			}
			state.schedule = schedule;
		}
	}

	/**
	 * A job is running. As in plain Spring, it has no other run meanwhile.
	 * @return whether it is a cron job
	 */
	boolean running(String job, long now) {
		List<State> states = of(job);
		states.forEach((state) -> state.accountFor(now + EARLY_MILLIS));
		return !states.isEmpty();
	}

	/**
	 * A cron trigger has called a job.
	 * @return whether a busy scheduler has delayed the call, and all runs that are due
	 * were accounted for when this instance took over
	 */
	boolean triggered(String job, long now) {
		long time = now + EARLY_MILLIS;
		List<State> due = of(job).stream().filter((state) -> state.isDue(state.triggeredAt, time)).toList();
		due.forEach((state) -> {
			state.triggeredAt = time;
			state.wasTriggered = true;
		});
		return !due.isEmpty() && due.stream().noneMatch((state) -> state.isDue(state.takenOverAt, time));
	}

	/**
	 * This instance is responsible for a job from now on.
	 * @return the missed runs, which are then accounted for
	 */
	List<Missed> takeOver(String job, long now) {
		List<Missed> missed = new ArrayList<>();
		for (State state : of(job)) {
			Instant from = Instant.ofEpochMilli((state.accountedUntil > 0) ? state.accountedUntil : state.declaredAt);
			Instant until = Instant.ofEpochMilli(state.passedUntil);
			List<Instant> due = Stream
				.iterate(state.schedule.next(from), (time) -> !time.isAfter(until), state.schedule::next)
				.limit(MAX_COUNTED)
				.toList();
			if (!due.isEmpty()) {
				missed.add(new Missed(state.schedule, due.size(), due.get(0), due.get(due.size() - 1)));
			}
			// The predecessor's clock may be ahead
			state.takenOverAt = Math.min(state.accountedUntil, now);
			state.accountFor(state.passedUntil);
		}
		return missed;
	}

	/**
	 * This instance has skipped a call.
	 * @param untracked whether a schedule is up to a leader that does not report it
	 */
	void skipped(String job, Predicate<String> untracked, long now) {
		for (State state : of(job)) {
			// A direct call passes over no run whose trigger has yet to call
			state.passedUntil = state.wasTriggered ? state.triggeredAt : now + EARLY_MILLIS;
			if (untracked.test(state.schedule.key())) {
				state.accountFor(state.passedUntil);
			}
		}
	}

	Map<String, Long> report() {
		Map<String, Long> report = new HashMap<>();
		for (State state : this.schedules.values()) {
			long time = (state.accountedUntil > 0) ? state.accountedUntil : -state.declaredAt;
			report.merge(state.schedule.key(), time, Math::max);
		}
		return report;
	}

	void merge(Map<String, Long> report) {
		Map<String, Long> others = new HashMap<>(report);
		for (State state : this.schedules.values()) {
			String key = state.schedule.key();
			state.merge(report.getOrDefault(key, 0L));
			others.remove(key);
		}
		if (this.unmatched.size() < JobReport.MAX_JOBS) {
			others.forEach((key, time) -> this.unmatched.merge(key, time, Math::max));
		}
	}

	private List<State> of(String job) {
		return this.schedules.values().stream().filter((state) -> state.schedule.job().equals(job)).toList();
	}

	record Missed(CronSchedule schedule, int count, Instant first, Instant last) {
	}

	private static final class State {

		private CronSchedule schedule;

		/** When the first known instance had the schedule. */
		private long declaredAt;

		private long triggeredAt;

		private boolean wasTriggered;

		private long takenOverAt;

		private long passedUntil;

		private long accountedUntil;

		State(CronSchedule schedule, long now) {
			this.schedule = schedule;
			this.declaredAt = now;
			this.triggeredAt = now;
			this.passedUntil = now;
		}

		boolean isDue(long after, long until) {
			return !this.schedule.next(Instant.ofEpochMilli(after)).isAfter(Instant.ofEpochMilli(until));
		}

		/**
		 * Take a time of another instance's report.
		 */
		void merge(long time) {
			accountFor(time);
			this.declaredAt = (time < 0) ? Math.min(this.declaredAt, -time) : this.declaredAt;
		}

		void accountFor(long time) {
			this.accountedUntil = Math.max(this.accountedUntil, time);
		}

	}

}
