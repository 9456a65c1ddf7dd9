package io.macula.gossip.leader.report;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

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

	/** The tasks by the number of the last change of their time. */
	private final NavigableMap<Long, Task> changes = new TreeMap<>();

	/** The names that several tasks have. */
	private final Set<Task> groups = new HashSet<>();

	private long lastChange;

	/** The number of the last change of the list of tasks. */
	private long declaredAt;

	/** The tasks that the leader lacked in the last step. */
	private List<Task> lacked = List.of();

	/** The leader's tasks, and the change of this list, from which those were found. */
	private @Nullable Set<String> followed;

	private long followedAt;

	/**
	 * Add or remove a task, and return whether the others have to learn of that.
	 */
	boolean declare(String name, boolean present, long wallTime) {
		Task task = this.tasks.computeIfAbsent(name, Task::new);
		task.count += present ? 1 : -1;
		this.declaredAt = ++this.lastChange;
		if (task.count > 1) {
			this.groups.add(task);
		}
		else {
			this.groups.remove(task);
		}
		if (this.cancelled.remove(name)) {
			task.lackedUntil = wallTime;
		}
		if (task.count == 0) {
			this.tasks.remove(name);
			this.changes.remove(task.changedAt);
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
		return (task != null) ? task : new Task(name.value());
	}

	/**
	 * Note which tasks the leader lacks, in a step. Their runs are not owed.
	 * @param leader its tasks, if it is another instance
	 */
	public void follow(@Nullable Set<String> leader, long wallTime) {
		this.lacked.forEach((task) -> task.lackedUntil = wallTime);
		if (leader == this.followed && this.declaredAt == this.followedAt) {
			return;
		}
		this.followed = leader;
		this.followedAt = this.declaredAt;
		this.lacked = (leader != null) ? this.tasks.values()
			.stream()
			.filter((task) -> !leader.contains(task.name) && !leader.contains(task.sharedName))
			.toList() : List.of();
		this.lacked.forEach((task) -> task.lackedUntil = wallTime);
	}

	public long lastChange() {
		return this.lastChange;
	}

	/**
	 * Return after which change a report can begin, or 0 if it must list all tasks.
	 * @param confirmed the last change that its receiver has
	 */
	public long baseFor(long confirmed) {
		return (confirmed >= this.declaredAt && confirmed <= this.lastChange) ? confirmed : 0;
	}

	public Map<String, Long> report(long base) {
		Map<String, Long> report = new HashMap<>();
		for (Task task : (base > 0) ? this.changes.tailMap(base, false).values() : this.tasks.values()) {
			long time = Math.max(task.here, task.elsewhere);
			report.merge(task.name, time, Math::max);
			if (base == 0) {
				report.merge(task.sharedName, time, Math::max);
			}
		}
		return report;
	}

	public Map<String, Long> unstarted() {
		return this.groups.stream()
			.filter((task) -> task.isBeingStarted() && task.count > task.runs)
			.collect(Collectors.toMap((task) -> task.name, (task) -> (long) task.count - task.runs));
	}

	/**
	 * Take another instance's times.
	 */
	void merge(JobReport report, long wallTime) {
		long limit = wallTime + MAX_SKEW_MILLIS;
		Map<String, Long> times = report.dueTimes();
		times.forEach((name, time) -> {
			// The sender may have a second bean with the task's method
			Task task = this.tasks.containsKey(name) ? this.tasks.get(name)
					: this.tasks.get(new TaskName(name).withoutBean());
			if (task == null && time <= limit) {
				keep(name, time);
			}
			// The others also pass on this instance's own times
			else if (task != null && time <= limit && time > task.here && time > task.elsewhere) {
				task.elsewhere = time;
				task.changed();
			}
		});
		if (!this.tasks.keySet().containsAll(times.keySet())) {
			mergeSharedNames(times, limit);
		}
	}

	/**
	 * An instance with one bean for a method, or of the baseline, has one name for it.
	 * Its time stands for all beans here, unless it only passes on that of one.
	 */
	private void mergeSharedNames(Map<String, Long> times, long limit) {
		Map<String, Long> known = report(0);
		for (Task task : this.tasks.values()) {
			long time = times.getOrDefault(task.sharedName, 0L);
			if (!times.containsKey(task.name) && time <= limit && time > known.getOrDefault(task.sharedName, 0L)) {
				task.underSharedName = time;
			}
		}
	}

	/**
	 * The tasks of one name.
	 */
	public final class Task {

		private final String name;

		private final String sharedName;

		private int count;

		private long changedAt;

		private long underSharedName;

		/** The due time of the latest run that has got its thread. */
		private long runDue;

		private boolean runIsLate;

		/** How many of the tasks have had such a run. */
		private int runs;

		private long here;

		private long elsewhere;

		private long lackedUntil;

		/** The due time that is accounted for here, although it has yet to start. */
		private long announced;

		private TaskLedger.@Nullable LastStart lastStart;

		/** The term in which this instance has last accounted for a run. */
		private long term = -1;

		private Task(String name) {
			this.name = name;
			this.sharedName = new TaskName(name).withoutBean();
			this.elsewhere = TaskTimes.this.unscheduled.getOrDefault(name, 0L);
		}

		private void changed() {
			if (this.count > 0) {
				TaskTimes.this.changes.remove(this.changedAt);
				this.changedAt = ++TaskTimes.this.lastChange;
				TaskTimes.this.changes.put(this.changedAt, this);
			}
		}

		/**
		 * Count a run, and return whether the others have to learn of it.
		 */
		public boolean runStarted(long due, boolean late) {
			this.runs = (due == this.runDue && late == this.runIsLate) ? this.runs + 1 : 1;
			this.runDue = due;
			this.runIsLate = late;
			return this.count > 1 && isBeingStarted();
		}

		private boolean isBeingStarted() {
			return this.announced != 0 && this.announced == this.runDue;
		}

		/**
		 * Return the last due time that another leader has started.
		 */
		public long takenUntil() {
			return Math.max(this.elsewhere, this.underSharedName);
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
			if (news) {
				this.here = due;
				this.term = term;
				changed();
			}
			return news;
		}

		public boolean wasAccountedForIn(long term) {
			return this.term == term;
		}

	}

}
