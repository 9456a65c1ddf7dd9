package io.macula.gossip.leader.report;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.leader.gate.TaskLedger;
import io.macula.gossip.leader.gate.TaskName;
import org.jspecify.annotations.Nullable;

/**
 * The due time up to which each task with a trigger is accounted for, on any leader. The
 * instances pass these times on with their claims. It has no clock. Not thread-safe.
 */
public final class TaskTimes {

	/** A time that is further ahead comes from a wrong clock, and would stop the task. */
	private static final long MAX_SKEW_MILLIS = TimeUnit.MINUTES.toMillis(1);

	private final Map<String, Task> tasks = new HashMap<>();

	/** The times of the tasks that this instance has yet to schedule. */
	private final Map<String, Long> unscheduled = new HashMap<>();

	/** Those that it has cancelled. Nothing is due until it schedules them again. */
	private final Set<String> cancelled = new HashSet<>();

	/** The tasks that the leader lacked in the last step. */
	private List<Task> lacked = List.of();

	/**
	 * Add or remove a task, and return whether the others have to learn of that.
	 */
	boolean declare(String name, boolean present, long wallTime) {
		Task task = this.tasks.computeIfAbsent(name, (absent) -> new Task(this.unscheduled.getOrDefault(name, 0L)));
		task.count += present ? 1 : -1;
		if (this.cancelled.remove(name)) {
			task.lackedUntil = wallTime;
		}
		if (task.count == 0) {
			this.tasks.remove(name);
			keep(name, Math.max(task.here, task.elsewhere));
			if (this.unscheduled.containsKey(name)) {
				this.cancelled.add(name);
			}
		}
		return task.count == (present ? 1 : 0);
	}

	private void keep(String name, long time) {
		if (time > 0 && (this.unscheduled.size() < JobReport.MAX_JOBS || this.unscheduled.containsKey(name))) {
			this.unscheduled.merge(name, time, Math::max);
		}
	}

	/**
	 * Return a task. One that has been cancelled can still make a call.
	 */
	public Task of(TaskName name) {
		Task task = this.tasks.get(name.value());
		return (task != null) ? task : new Task(this.unscheduled.getOrDefault(name.value(), 0L));
	}

	/**
	 * Note which tasks the leader lacks, in a step. Their runs are not owed.
	 * @param leader its report, if it is another instance
	 */
	public void follow(@Nullable JobReport leader, long wallTime) {
		this.lacked.forEach((task) -> task.lackedUntil = wallTime);
		Map<String, Long> times = (leader != null) ? leader.dueTimes() : null;
		this.lacked = (times != null) ? this.tasks.entrySet()
			.stream()
			.filter((task) -> !times.containsKey(task.getKey()))
			.map(Map.Entry::getValue)
			.toList() : List.of();
		this.lacked.forEach((task) -> task.lackedUntil = wallTime);
	}

	public Map<String, Long> report() {
		Map<String, Long> report = new HashMap<>();
		this.tasks.forEach((name, task) -> report.put(name, Math.max(task.here, task.elsewhere)));
		return report;
	}

	/**
	 * Take another instance's times.
	 */
	void merge(JobReport report, long wallTime) {
		long limit = wallTime + MAX_SKEW_MILLIS;
		report.dueTimes().forEach((name, time) -> {
			Task task = this.tasks.get(name);
			if (time > limit) {
				return;
			}
			if (task == null) {
				keep(name, time);
			}
			// The others also pass on this instance's own times
			else if (time > task.here) {
				task.elsewhere = Math.max(task.elsewhere, time);
			}
		});
	}

	/**
	 * The tasks of one name.
	 */
	public final class Task {

		private int count;

		private long here;

		private long elsewhere;

		private long lackedUntil;

		/** The due time that is accounted for here, although it has yet to start. */
		private long announced;

		private TaskLedger.@Nullable LastStart lastStart;

		/** The term in which this instance has last accounted for a run. */
		private long term = -1;

		private Task(long elsewhere) {
			this.elsewhere = elsewhere;
		}

		/**
		 * Return the last due time that another leader has started.
		 */
		public long takenUntil() {
			return this.elsewhere;
		}

		public long accountedUntil() {
			return Math.max(Math.max(this.here, this.lackedUntil), takenUntil());
		}

		/**
		 * Return whether a skipped run is still to start. Another task of this name may
		 * have started its due time here.
		 */
		public boolean isOwed(long due) {
			return due > accountedUntil() || ((hasStarted(due) || due == this.announced) && due > takenUntil());
		}

		public void announcing(long due) {
			this.announced = due;
		}

		public void abandoned(long due) {
			this.announced = (this.announced != due) ? this.announced : 0;
		}

		public boolean hasStarted(long due) {
			return this.lastStart != null && this.lastStart.due() == due;
		}

		public TaskLedger.@Nullable LastStart lastStart() {
			return this.lastStart;
		}

		public void started(String job, long due) {
			if (this.lastStart == null || due > this.lastStart.due()) {
				this.lastStart = new TaskLedger.LastStart(job, due);
			}
		}

		/**
		 * Account for a due time here, and return whether that is news.
		 * @param term numbers the times that this instance has come to lead
		 */
		public boolean accountFor(long due, long term) {
			boolean news = due > this.here;
			this.here = Math.max(this.here, due);
			this.term = news ? term : this.term;
			return news;
		}

		public boolean wasAccountedForIn(long term) {
			return this.term == term;
		}

	}

}
