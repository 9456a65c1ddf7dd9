package io.macula.gossip.leader.task;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;

import io.macula.gossip.leader.gate.TaskLedger;
import io.macula.gossip.leader.gate.TaskName;
import org.jspecify.annotations.Nullable;

/**
 * A task of Spring's scheduler, with its latest skipped run. A leader that finds that run
 * still owed submits the whole task once more:
 * <ul>
 * <li>A run with a due time is owed if no leader has started that time or a later one, it
 * is at most ten minutes late, and the leader of that time had the task.</li>
 * <li>A start-up task, which is a method that is scheduled to run once, is owed on each
 * instance that comes to lead.</li>
 * <li>Any other run is owed if no leader has started the task since this instance
 * linked.</li>
 * </ul>
 * It has no thread or clock of its own. Thread-safe; it never calls the gate under its
 * own lock.
 */
public final class TrackedTask {

	private static final Duration MAX_LATE = Duration.ofMinutes(10);

	/**
	 * A periodic run that starts within this time after a late one was queued behind it,
	 * and is left out.
	 */
	private static final Duration BACKLOG = Duration.ofMillis(50);

	private final TrackedTasks tasks;

	private final TaskName name;

	private final Schedule schedule;

	private final Consumer<TaskRun> body;

	private final LateSubmission submission;

	private final @Nullable MissedDueTimes missed;

	private @Nullable Skipped skipped;

	private int running;

	/** The runs whose first call waits. Later ones would all start at once with them. */
	private int waiting;

	/** Those that have handed that call to another thread. */
	private int waitingElsewhere;

	private @Nullable TaskRun lastRun;

	private boolean runningLate;

	private @Nullable Long lateRunEndedAt;

	/**
	 * The last due time that passed during a late run. Runs up to it are left out.
	 */
	private Instant coveredUntil = Instant.MIN;

	private volatile boolean startedHere;

	private volatile boolean cancelled;

	TrackedTask(TrackedTasks tasks, TaskName name, Schedule schedule, Consumer<TaskRun> body,
			Function<Runnable, @Nullable Future<?>> scheduler) {
		this.tasks = tasks;
		this.name = name;
		this.schedule = schedule;
		this.body = body;
		this.submission = new LateSubmission(() -> scheduler.apply(this::runLate));
		this.missed = (schedule.dueTimes() != null) ? new MissedDueTimes(name, schedule.dueTimes(), tasks::ledger)
				: null;
	}

	TrackedTasks tasks() {
		return this.tasks;
	}

	TaskName name() {
		return this.name;
	}

	Schedule schedule() {
		return this.schedule;
	}

	/**
	 * Execute the run that the scheduler has started. As in plain Spring, the task has no
	 * other run during a late one, or during one that waits.
	 * @return {@code false} if it is left out for that reason
	 */
	public boolean run() {
		DueTimes dueTimes = this.schedule.dueTimes();
		TaskRun run;
		synchronized (this) {
			Instant due = (dueTimes != null) ? dueTimes.take() : null;
			if (this.runningLate || this.waiting > 0
					|| ((due != null) ? !due.isAfter(this.coveredUntil) : hasWaitedForALateRun())) {
				return false;
			}
			run = start(due, false);
		}
		execute(run);
		return true;
	}

	private synchronized TaskRun start(@Nullable Instant due, boolean late) {
		TaskRun run = new TaskRun(this, due, late);
		this.running++;
		this.runningLate = late;
		this.lastRun = run;
		return run;
	}

	private boolean hasWaitedForALateRun() {
		Duration period = Objects.requireNonNullElse(this.schedule.period(), Duration.ZERO);
		Duration backlog = Collections.min(List.of(BACKLOG, period.dividedBy(2)));
		return this.lateRunEndedAt != null && this.tasks.nanoTime() - this.lateRunEndedAt < backlog.toNanos();
	}

	private void runLate() {
		this.submission.started();
		Skipped run = owed();
		if (run == null || !mayStart(run)) {
			return;
		}
		TaskRun late;
		synchronized (this) {
			if (this.skipped != run || this.running > 0) {
				return;
			}
			this.skipped = null;
			late = start(run.due(), true);
		}
		execute(late);
	}

	private void execute(TaskRun run) {
		Instant due = run.due();
		if (due != null) {
			this.tasks.ledger().runStarted(this.name, due.toEpochMilli(), run.isLate());
		}
		this.body.accept(run);
	}

	synchronized void waiting(int change, boolean inTask) {
		this.waiting += inTask ? change : 0;
		this.waitingElsewhere += inTask ? 0 : change;
	}

	synchronized boolean isWaitedFor() {
		return this.waitingElsewhere > 0;
	}

	void waited(String job, Instant due, TaskRun run, Instant since) {
		Objects.requireNonNull(this.missed).waited(job, due, run, since);
	}

	/**
	 * A run that was skipped makes a call after all. A late run would repeat that.
	 */
	void resumed() {
		Skipped run = owed();
		if (run != null && run.due() != null && this.missed != null) {
			this.missed.reportUntil(run.job(), run.due());
		}
		started();
	}

	/**
	 * Return whether a skipped run may start here. It may even without the lead if
	 * another task of this name has started its due time here, because no successor would
	 * start it.
	 */
	private boolean mayStart(Skipped run) {
		return this.tasks.mayStart(run.job()) || (run.due() != null && run.due().equals(lastStartHere()));
	}

	private @Nullable Instant lastStartHere() {
		TaskLedger.LastStart started = this.tasks.ledger().lastStartHere(this.name);
		return (started != null) ? Instant.ofEpochMilli(started.due()) : null;
	}

	/**
	 * Return whether this task has yet to finish the latest due time that any task of its
	 * name has started here.
	 */
	boolean isBehindItsName() {
		Instant due = lastStartHere();
		synchronized (this) {
			return due != null && (isWaitingFor(due)
					|| (this.lastRun != null && due.equals(this.lastRun.due()) && this.lastRun.isUnfinished()));
		}
	}

	private synchronized boolean isWaitingFor(Instant due) {
		return Objects.requireNonNull(this.schedule.dueTimes()).isPending(due)
				|| (this.skipped != null && due.equals(this.skipped.due()));
	}

	/**
	 * Ask the ledger whether a run may start, at its first call.
	 * @return {@code null} if it may not begin
	 */
	TaskLedger.@Nullable Start begin(TaskRun run, String job) {
		Instant due = run.due();
		if (due == null || this.missed == null) {
			return this.tasks.ledger().beginPeriodic(this.name, job) ? (mayWait) -> true : null;
		}
		return this.missed.begin(job, due, run);
	}

	void started() {
		this.startedHere = true;
		synchronized (this) {
			this.skipped = null;
		}
	}

	/**
	 * Keep a run that was skipped.
	 * @return {@code false} if it is known that another leader has started it
	 */
	boolean skipped(TaskRun run, String job) {
		synchronized (this) {
			Instant before = (this.skipped != null) ? this.skipped.due() : null;
			// An asynchronous call can overtake an earlier one
			if (before == null || run.due() == null || run.due().isAfter(before)) {
				this.skipped = new Skipped(job, run.due());
			}
		}
		this.tasks.owing(this);
		return run.due() == null || !this.tasks.gate().leads() || owed() != null;
	}

	void abandoned(Instant due, String job) {
		Objects.requireNonNull(this.missed).abandoned(job, due);
	}

	/**
	 * A run has returned.
	 * @param called whether it has made a call
	 * @param admitted whether it has been running as the leader's
	 */
	void ended(TaskRun run, boolean called, boolean admitted) {
		Instant due = run.due();
		Instant covered = (due != null && this.missed != null) ? this.missed.ended(due, called, admitted) : null;
		synchronized (this) {
			this.running--;
			if (run.isLate()) {
				this.runningLate = false;
				this.lateRunEndedAt = admitted ? this.tasks.nanoTime() : null;
				this.coveredUntil = Objects.requireNonNullElse(covered, Instant.MIN);
			}
		}
		this.tasks.ended(run);
	}

	/**
	 * Submit the skipped run if this instance may start it now.
	 * @return whether a run is still owed
	 */
	boolean step() {
		Skipped run = owed();
		if (run != null && mayStart(run) && isIdle()) {
			this.submission.submit(this.tasks.nanoTime());
		}
		return run != null;
	}

	private synchronized boolean isIdle() {
		return this.running == 0;
	}

	/**
	 * Return whether its trigger has ended, and no run is in progress or kept.
	 */
	synchronized boolean isOver() {
		return Objects.requireNonNull(this.schedule.dueTimes()).isExhausted() && this.running == 0
				&& this.skipped == null && (this.lastRun == null || !this.lastRun.isUnfinished());
	}

	synchronized boolean hasSkippedRun() {
		return this.skipped != null;
	}

	/**
	 * Return the skipped run, and forget it if it is no longer owed.
	 */
	private @Nullable Skipped owed() {
		Skipped run;
		synchronized (this) {
			run = this.skipped;
		}
		if (run == null || isOwed(run)) {
			return run;
		}
		forget(run);
		return null;
	}

	private boolean isOwed(Skipped run) {
		TaskLedger ledger = this.tasks.ledger();
		Instant due = run.due();
		if (this.cancelled) {
			return false;
		}
		if (due == null || this.missed == null) {
			boolean startUpTask = this.schedule.isOnce() && ledger.isStartUpTask(run.job());
			return !this.startedHere && (startUpTask || !ledger.wasStartedElsewhere(this.name, run.job()));
		}
		boolean owed = ledger.isOwed(this.name, due.toEpochMilli());
		if (owed && this.missed.isOlderThan(due, MAX_LATE) && this.tasks.gate().mayBegin(run.job())) {
			this.missed.reportUntil(run.job(), due);
			return false;
		}
		return owed;
	}

	private synchronized void forget(Skipped run) {
		if (this.skipped == run) {
			this.skipped = null;
		}
	}

	/**
	 * Drop the skipped run of a job that is starting as a start-up task, so that one
	 * takeover does not run the job twice.
	 */
	void coverWith(String job) {
		Skipped run = owed();
		if (run == null || !run.job().equals(job)) {
			return;
		}
		forget(run);
		this.startedHere = true;
		if (run.due() != null && this.missed != null) {
			this.missed.cover(job, run.due());
		}
	}

	/**
	 * The application has cancelled this task, or is stopping.
	 */
	void cancel(boolean interrupt) {
		if (!this.cancelled) {
			this.cancelled = true;
			this.submission.cancel(interrupt);
			if (this.missed != null) {
				this.missed.cancelled(this::isWaitingFor);
			}
			this.tasks.remove(this);
		}
	}

	/**
	 * A run that was skipped.
	 *
	 * @param job the job of its first call
	 * @param due its due time, if it has one
	 */
	private record Skipped(String job, @Nullable Instant due) {
	}

}
