package io.macula.gossip.leader.task;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

import io.macula.gossip.leader.gate.JobGate;
import io.macula.gossip.leader.gate.TaskLedger;
import org.jspecify.annotations.Nullable;

/**
 * One run of a scheduler's task. Its first {@code @LeaderOnly} call decides whether all
 * its calls proceed or are skipped, so the run happens as a whole or not at all.
 * Thread-safe, because an {@code @Async} method or a {@code Mono} can make its call on
 * another thread, and after the task has returned.
 */
public final class TaskRun {

	/**
	 * How long a skipped run stays skipped on a leader, and an admitted one stays
	 * admitted without a link to the leader. A task may never return.
	 */
	private static final Duration GRACE = Duration.ofSeconds(30);

	/**
	 * How long an executor may take to begin a call. An outer advice may also drop it.
	 */
	private static final Duration HAND_OFF = Duration.ofSeconds(1);

	private static final ThreadLocal<@Nullable TaskRun> current = new ThreadLocal<>();

	private final TrackedTask task;

	private final @Nullable Instant due;

	private final boolean late;

	private final Instant startedAt;

	private final Thread thread = Thread.currentThread();

	/**
	 * Not a monitor, because the first call holds it while it waits for the other
	 * candidates.
	 */
	private final ReentrantLock lock = new ReentrantLock();

	/**
	 * The actions that end this run's first job, and a shutdown's wait for the run. They
	 * run when the task returns.
	 */
	private final List<Runnable> holds = new ArrayList<>(2);

	private volatile State state = State.NO_CALL;

	private TaskLedger.@Nullable Start start;

	private @Nullable String firstJob;

	/**
	 * When the decision was last safe to keep.
	 */
	private long agreedAt;

	/** When the first call began to wait for the election or the other candidates. */
	private final AtomicReference<@Nullable Instant> waitingSince = new AtomicReference<>();

	private volatile boolean waitsInTask;

	private volatile boolean called;

	private volatile boolean entered;

	private volatile boolean ended;

	private volatile long endedAt;

	TaskRun(TrackedTask task, @Nullable Instant due, boolean late) {
		this.task = task;
		this.due = due;
		this.late = late;
		DueTimes dueTimes = task.schedule().dueTimes();
		this.startedAt = (dueTimes != null) ? dueTimes.now() : Instant.EPOCH;
	}

	/**
	 * Return the run that this thread is in.
	 */
	public static @Nullable TaskRun current() {
		return current.get();
	}

	/**
	 * Run the task's body on this thread, and end this run.
	 */
	void execute(Runnable body) {
		TaskRun outer = current.get();
		current.set(this);
		try {
			body.run();
		}
		finally {
			current.set(outer);
			end();
		}
	}

	/**
	 * Return its due time, unless the times of its task differ between instances.
	 */
	public @Nullable Instant due() {
		return this.due;
	}

	/**
	 * Return when it got its thread, if it has a due time.
	 */
	Instant startedAt() {
		return this.startedAt;
	}

	/**
	 * Return whether it stands for a run that was skipped.
	 */
	public boolean isLate() {
		return this.late;
	}

	/**
	 * Return whether its task runs once.
	 */
	public boolean isOnce() {
		return this.task.schedule().isOnce();
	}

	public boolean belongsTo(TrackedTasks tasks) {
		return this.task.tasks() == tasks;
	}

	/**
	 * Note that the task has called a job. An asynchronous call is decided only later.
	 */
	public void called() {
		this.called = true;
	}

	/**
	 * Note that an admitted call is among those that a shutdown waits for.
	 */
	public void entered() {
		this.entered = true;
	}

	/**
	 * Let the first call wait while the node is joining, so that a start needs no late
	 * run. The asynchronous calls of later runs would all start at once with it, and are
	 * skipped.
	 */
	public void awaitFirstElection() {
		if (this.state == State.NO_CALL && gate().awaitsFirstElection() && !this.task.isWaitedFor()) {
			beginWait();
			gate().awaitFirstElection();
		}
	}

	private void beginWait() {
		DueTimes dueTimes = this.task.schedule().dueTimes();
		if (this.waitingSince.compareAndSet(null, (dueTimes != null) ? dueTimes.now() : Instant.EPOCH)) {
			this.waitsInTask = this.thread == Thread.currentThread();
			this.task.waiting(1, this.waitsInTask);
		}
	}

	/**
	 * Do the part of {@link #begin} that does not block: ask the ledger whether this run
	 * may start.
	 * @return whether the rest will not wait either
	 */
	public boolean propose(String job) {
		this.lock.lock();
		try {
			if (this.state == State.NO_CALL) {
				this.called = true;
				this.firstJob = job;
				if (!this.ended) {
					this.task.tasks().deciding(this);
				}
				this.start = this.task.begin(this, job);
				this.state = State.PROPOSED;
			}
			boolean decided = this.start == null || this.start.isDecided();
			if (!decided) {
				beginWait();
			}
			return decided;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Return whether a call may proceed. If so, {@link JobGate#end} must follow.
	 * @param mayWait whether this thread may wait for the other candidates
	 * @param hold makes a shutdown wait for the task, and returns the action that ends
	 * the wait
	 */
	public boolean begin(String job, boolean mayWait, Supplier<Runnable> hold) {
		this.lock.lock();
		try {
			propose(job);
			if (this.state == State.PROPOSED) {
				decide(mayWait, hold);
			}
			endWait(job);
			expireIfOld();
			if (this.state == State.ADMITTED) {
				gate().join(job);
			}
			if (this.ended) {
				release();
			}
			if (this.state == State.EXPIRED && gate().begin(job)) {
				this.task.resumed();
				return true;
			}
			return this.state == State.ADMITTED;
		}
		finally {
			this.lock.unlock();
		}
	}

	private void endWait(String job) {
		Instant since = this.waitingSince.getAndSet(null);
		if (since != null) {
			this.task.waiting(-1, this.waitsInTask);
			if (this.state == State.ADMITTED && this.due != null) {
				this.task.waited(job, this.due, this, since);
			}
		}
	}

	private void decide(boolean mayWait, Supplier<Runnable> hold) {
		String job = Objects.requireNonNull(this.firstJob);
		TaskLedger.Start start = this.start;
		this.start = null;
		if (start == null) {
			this.state = this.task.skipped(this, job) ? State.SKIPPED : State.RAN_ELSEWHERE;
		}
		else if (start.await(mayWait)) {
			this.state = State.ADMITTED;
			// The first job counts as running between the calls too
			this.holds.add(() -> gate().end(job));
			if (!this.ended && this.thread == Thread.currentThread()) {
				this.holds.add(hold.get());
			}
			this.task.started();
		}
		else {
			this.state = State.RAN_ELSEWHERE;
			gate().end(job);
			this.task.abandoned(Objects.requireNonNull(this.due), job);
		}
		this.agreedAt = this.task.tasks().nanoTime();
	}

	/**
	 * Let the decision expire if its time is up, without waiting for a call in progress.
	 */
	void step() {
		if (this.lock.tryLock()) {
			try {
				expireIfOld();
			}
			finally {
				this.lock.unlock();
			}
		}
	}

	private void expireIfOld() {
		if (this.state != State.ADMITTED && this.state != State.SKIPPED) {
			return;
		}
		long now = this.task.tasks().nanoTime();
		if ((this.state == State.ADMITTED) ? gate().isKnownToTheLeader() : !gate().leads()) {
			this.agreedAt = now;
		}
		else if (now - this.agreedAt > GRACE.toNanos()) {
			this.state = State.EXPIRED;
			release();
		}
	}

	/**
	 * Return whether the run's decision has expired, so that each call is decided
	 * separately.
	 */
	public boolean hasExpired() {
		this.lock.lock();
		try {
			return this.state == State.EXPIRED;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Return whether the task is running, or its first call is on the way to its method
	 * on another thread.
	 */
	boolean isUnfinished() {
		return !this.ended || switch (this.state) {
			case NO_CALL -> this.called && this.task.tasks().nanoTime() - this.endedAt < HAND_OFF.toNanos();
			case PROPOSED, ADMITTED -> !this.entered;
			default -> false;
		};
	}

	/**
	 * The task has returned.
	 */
	public void end() {
		this.lock.lock();
		try {
			this.endedAt = this.task.tasks().nanoTime();
			this.ended = true;
			// First, so that a successor learns of the end together with its due times
			this.task.ended(this, this.called, !this.holds.isEmpty());
			release();
		}
		finally {
			this.lock.unlock();
		}
	}

	private void release() {
		this.holds.forEach(Runnable::run);
		this.holds.clear();
	}

	private JobGate gate() {
		return this.task.tasks().gate();
	}

	private enum State {

		NO_CALL, PROPOSED, ADMITTED, SKIPPED, RAN_ELSEWHERE, EXPIRED

	}

}
