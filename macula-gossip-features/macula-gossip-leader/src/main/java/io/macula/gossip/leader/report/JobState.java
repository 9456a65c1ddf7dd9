package io.macula.gossip.leader.report;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

import io.macula.gossip.leader.gate.DeclaredJob;

/**
 * The jobs that this instance has, those that it is running, and those that another
 * leader has started since it joined. It outlives an {@code Election}, which ends when
 * the node's name changes. Not thread-safe.
 */
public final class JobState {

	/**
	 * How long a handover waits for listeners and jobs. It is below the 30 s that Spring
	 * Boot allows for a shutdown phase.
	 */
	public static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(20);

	/** Reporting each run of a frequent job would load the network. */
	private static final long LONG_RUN_MILLIS = 1000;

	private final Map<String, Integer> running = new HashMap<>();

	/** When each job began whose run the others do not know of. */
	private final Map<String, Long> unreported = new HashMap<>();

	/** The due time of each job whose run they know of, or 0. */
	private final Map<String, Long> unfinished = new HashMap<>();

	private final Set<String> startedElsewhere = new HashSet<>();

	private final Map<String, DeclaredJob> declared = new TreeMap<>();

	private final Set<String> otherMethods = new HashSet<>();

	/** When an instance left while it was still running each job. */
	private final Map<String, Long> leftRunning = new HashMap<>();

	private final TaskTimes taskTimes = new TaskTimes();

	private final LongSupplier wallClock;

	private boolean holdingCalls;

	private Standing standing = Standing.GOOD;

	public JobState(LongSupplier wallClock) {
		this.wallClock = wallClock;
	}

	/**
	 * Add a job, and return whether that changed anything.
	 */
	public boolean declare(DeclaredJob job) {
		return !job.equals(this.declared.put(job.name(), job));
	}

	/**
	 * Add or remove a task with a trigger, and return whether that changed anything.
	 */
	public boolean declareTask(String name, boolean present) {
		return this.taskTimes.declare(name, present, this.wallClock.getAsLong());
	}

	public Map<String, DeclaredJob> declared() {
		return this.declared;
	}

	public Set<String> otherMethods() {
		return this.otherMethods;
	}

	public TaskTimes taskTimes() {
		return this.taskTimes;
	}

	public JobInventory inventory() {
		return new JobInventory(this.declared.keySet(), this.otherMethods);
	}

	public void begin(String job) {
		if (this.running.merge(job, 1, Integer::sum) == 1) {
			this.unreported.put(job, this.wallClock.getAsLong());
		}
	}

	/**
	 * Report a run that has begun as unfinished, and return whether that is news.
	 */
	public boolean reportRun(String job, long due) {
		this.unreported.remove(job);
		return !Objects.equals(this.unfinished.put(job, due), due);
	}

	/**
	 * Report the runs that have lasted for a while, and return whether there are any.
	 */
	public boolean reportLongRuns() {
		long now = this.wallClock.getAsLong();
		return this.unreported.entrySet()
			.removeIf(
					(run) -> now - run.getValue() >= LONG_RUN_MILLIS && this.unfinished.put(run.getKey(), 0L) == null);
	}

	public Map<String, Long> unfinished() {
		return this.unfinished;
	}

	/**
	 * End a call, and return whether the others have to learn of that.
	 */
	public boolean end(String job) {
		if (this.running.computeIfPresent(job, (name, calls) -> (calls > 1) ? calls - 1 : null) != null) {
			return false;
		}
		this.unreported.remove(job);
		return this.unfinished.remove(job) != null;
	}

	public Standing standing() {
		return this.standing;
	}

	/**
	 * Set this instance's standing, and return whether that is a change.
	 */
	public boolean setStanding(Standing standing) {
		boolean changed = !standing.equals(this.standing);
		this.standing = standing;
		return changed;
	}

	public Set<String> running() {
		return this.running.keySet();
	}

	/**
	 * An instance has left while it was running jobs. Its process may live on for a
	 * while.
	 */
	public void leftRunning(Set<String> jobs, long now) {
		jobs.forEach((job) -> this.leftRunning.put(job, now));
	}

	public void expireLeftRunning(long now) {
		this.leftRunning.values().removeIf((since) -> now - since >= HANDOVER_TIMEOUT.toNanos());
	}

	public boolean wasLeftRunning(String job) {
		return this.leftRunning.containsKey(job);
	}

	public boolean isHoldingCalls() {
		return this.holdingCalls;
	}

	/**
	 * Set whether this instance holds its calls for silent nodes, and return whether that
	 * is a change.
	 */
	public boolean setHoldingCalls(boolean holding) {
		boolean changed = holding != this.holdingCalls;
		this.holdingCalls = holding;
		return changed;
	}

	/**
	 * Take another instance's report.
	 */
	public void received(JobReport report) {
		this.taskTimes.merge(report, this.wallClock.getAsLong());
		if (this.startedElsewhere.size() < JobReport.MAX_JOBS) {
			this.startedElsewhere.addAll(report.started());
		}
	}

	public boolean wasStartedElsewhere(String job) {
		return this.startedElsewhere.contains(job);
	}

}
