package io.macula.gossip.leader.report;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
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

	private final Map<String, Integer> running = new HashMap<>();

	private final Set<String> startedElsewhere = new HashSet<>();

	private final Map<String, DeclaredJob> declared = new TreeMap<>();

	private final Set<String> otherMethods = new HashSet<>();

	/** When an instance left while it was still running each job. */
	private final Map<String, Long> leftRunning = new HashMap<>();

	private final TaskTimes taskTimes = new TaskTimes();

	private final LongSupplier wallClock;

	private boolean holdingCalls;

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
		this.running.merge(job, 1, Integer::sum);
	}

	public void end(String job) {
		this.running.computeIfPresent(job, (name, calls) -> (calls > 1) ? calls - 1 : null);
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
