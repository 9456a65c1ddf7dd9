package io.macula.gossip.leader.task;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.macula.gossip.leader.gate.JobGate;
import io.macula.gossip.leader.gate.TaskLedger;
import io.macula.gossip.leader.gate.TaskName;
import org.jspecify.annotations.Nullable;

import org.springframework.util.function.SingletonSupplier;

/**
 * The tasks of this instance's scheduler. After each step of the election, it lets them
 * submit the runs that they owe. Thread-safe.
 */
public final class TrackedTasks {

	/** With more tasks, a step for each run's message would cost their square. */
	private static final int FEW_TASKS = 32;

	private static final long SWEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

	private final Supplier<JobGate> gate;

	private final Supplier<TaskLedger> ledger;

	private final Predicate<String> awaitsStartUpCall;

	private final LongSupplier clock;

	private final Set<TrackedTask> triggered = ConcurrentHashMap.newKeySet();

	/** The tasks with a skipped run, in the order of those runs. Guarded by itself. */
	private final Set<TrackedTask> owing = new LinkedHashSet<>();

	/** The runs in progress that have made a call. */
	private final Set<TaskRun> decided = ConcurrentHashMap.newKeySet();

	private volatile long sweptAt;

	/**
	 * Create an instance.
	 * @param awaitsStartUpCall tests whether a job is about to run as a start-up task
	 * @param clock returns the time in nanoseconds
	 */
	public TrackedTasks(Supplier<JobGate> gate, Predicate<String> awaitsStartUpCall, LongSupplier clock) {
		this.gate = gate;
		this.ledger = SingletonSupplier.of(() -> gate.get().tasks());
		this.awaitsStartUpCall = awaitsStartUpCall;
		this.clock = clock;
		this.sweptAt = clock.getAsLong();
	}

	/**
	 * Add a task.
	 * @param body makes a run, and {@linkplain TaskRun#end() ends} it
	 * @param scheduler starts a late run as soon as possible
	 */
	public TrackedTask add(TaskName name, Schedule schedule, Consumer<TaskRun> body,
			Function<Runnable, @Nullable Future<?>> scheduler) {
		TrackedTask task = new TrackedTask(this, name, schedule, body, scheduler);
		if (schedule.dueTimes() != null) {
			this.triggered.add(task);
			ledger().declare(name, true);
		}
		return task;
	}

	void remove(TrackedTask task) {
		if (this.triggered.remove(task)) {
			ledger().declare(task.name(), false);
		}
		synchronized (this.owing) {
			this.owing.remove(task);
		}
	}

	JobGate gate() {
		return this.gate.get();
	}

	TaskLedger ledger() {
		return this.ledger.get();
	}

	long nanoTime() {
		return this.clock.getAsLong();
	}

	boolean mayStart(String job) {
		return gate().mayBegin(job) && !this.awaitsStartUpCall.test(job);
	}

	void deciding(TaskRun run) {
		this.decided.add(run);
	}

	void ended(TaskRun run) {
		this.decided.remove(run);
	}

	void owing(TrackedTask task) {
		synchronized (this.owing) {
			this.owing.add(task);
		}
	}

	private List<TrackedTask> owing() {
		synchronized (this.owing) {
			return List.copyOf(this.owing);
		}
	}

	/**
	 * The election has made a step.
	 */
	public void step() {
		this.decided.forEach(TaskRun::step);
		if (this.triggered.size() <= FEW_TASKS || nanoTime() - this.sweptAt >= SWEEP_NANOS) {
			this.sweptAt = nanoTime();
			removeThoseOver();
		}
		else if (!gate().leads()) {
			return;
		}
		for (TrackedTask task : owing()) {
			if (!task.step()) {
				synchronized (this.owing) {
					if (!task.hasSkippedRun()) {
						this.owing.remove(task);
					}
				}
			}
		}
	}

	private void removeThoseOver() {
		List<TrackedTask> over = this.triggered.stream().filter(TrackedTask::isOver).toList();
		// A stop must still find that the rest belong to a job of several tasks
		if (!over.isEmpty() && !arePartwayThroughAJob()) {
			over.forEach(this::remove);
		}
	}

	/**
	 * A job is starting as a start-up task. One takeover must not run it twice.
	 */
	public void coverWith(String job) {
		owing().forEach((task) -> task.coverWith(job));
	}

	/**
	 * Return whether several tasks of one name are partway through a due time. A stop
	 * waits for them, because no successor starts the rest.
	 */
	public boolean arePartwayThroughAJob() {
		return this.triggered.stream()
			.collect(Collectors.groupingBy(TrackedTask::name))
			.values()
			.stream()
			.anyMatch((job) -> job.size() > 1 && job.stream().anyMatch(TrackedTask::isBehindItsName));
	}

	/**
	 * This instance is stopping.
	 */
	public void close() {
		this.triggered.forEach((task) -> task.cancel(false));
	}

}
