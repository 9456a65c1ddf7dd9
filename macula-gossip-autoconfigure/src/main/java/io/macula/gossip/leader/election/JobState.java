package io.macula.gossip.leader.election;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

import io.macula.gossip.leader.gate.DeclaredJob;

/**
 * The jobs that this instance has, those that it is running, and those that another
 * leader has started since it joined. It outlives an {@link Election}, which ends when
 * the node's name changes. Not thread-safe.
 */
final class JobState {

	private final Map<String, Integer> running = new HashMap<>();

	private final Set<String> startedElsewhere = new HashSet<>();

	private final Map<String, DeclaredJob> declared = new TreeMap<>();

	private final Set<String> otherMethods = new HashSet<>();

	/** When an instance left while it was still running each job. */
	private final Map<String, Long> leftRunning = new HashMap<>();

	private final Set<String> startedByTheBaseline = new HashSet<>();

	private final TaskTimes taskTimes = new TaskTimes();

	private final LongSupplier wallClock;

	private boolean holdingCalls;

	JobState(LongSupplier wallClock) {
		this.wallClock = wallClock;
	}

	/**
	 * Add a job, and return whether that changed anything.
	 */
	boolean declare(DeclaredJob job) {
		return !job.equals(this.declared.put(job.name(), job));
	}

	/**
	 * Add or remove a task with a trigger, and return whether that changed anything.
	 */
	boolean declareTask(String name, boolean present) {
		return this.taskTimes.declare(name, present, this.wallClock.getAsLong());
	}

	Map<String, DeclaredJob> declared() {
		return this.declared;
	}

	Set<String> otherMethods() {
		return this.otherMethods;
	}

	TaskTimes taskTimes() {
		return this.taskTimes;
	}

	JobInventory inventory() {
		return new JobInventory(this.declared.keySet(), this.taskTimes.reportForBaseline(), this.otherMethods);
	}

	void begin(String job) {
		this.running.merge(job, 1, Integer::sum);
	}

	void end(String job) {
		this.running.computeIfPresent(job, (name, calls) -> (calls > 1) ? calls - 1 : null);
	}

	Set<String> running() {
		return this.running.keySet();
	}

	/**
	 * An instance has left while it was running jobs. Its process may live on for a
	 * while.
	 */
	void leftRunning(Set<String> jobs, long now) {
		jobs.forEach((job) -> this.leftRunning.put(job, now));
	}

	void expireLeftRunning(long now) {
		this.leftRunning.values().removeIf((since) -> now - since >= Handover.TIMEOUT.toNanos());
	}

	boolean wasLeftRunning(String job) {
		return this.leftRunning.containsKey(job);
	}

	boolean isHoldingCalls() {
		return this.holdingCalls;
	}

	/**
	 * Set whether this instance holds its calls for silent nodes, and return whether that
	 * is a change.
	 */
	boolean setHoldingCalls(boolean holding) {
		boolean changed = holding != this.holdingCalls;
		this.holdingCalls = holding;
		return changed;
	}

	/**
	 * Take another instance's report.
	 * @param hasLed whether it has led since it linked
	 */
	void received(JobReport report, boolean hasLed) {
		this.taskTimes.merge(report, hasLed, this.wallClock.getAsLong());
		if (this.startedElsewhere.size() < JobReport.MAX_JOBS) {
			this.startedElsewhere.addAll(report.started());
			if (report.dueTimes() == null) {
				this.startedByTheBaseline.addAll(report.started());
			}
		}
	}

	/**
	 * Read for one release: the baseline reports its jobs, and not their tasks.
	 */
	boolean wasStartedByTheBaseline(String job) {
		return this.startedByTheBaseline.contains(job);
	}

	boolean wasStartedElsewhere(String job) {
		return this.startedElsewhere.contains(job);
	}

}
