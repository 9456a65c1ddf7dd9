package io.macula.gossip.leader.job;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.macula.gossip.Internal;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.leader.task.TaskRun;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the calls of {@code @LeaderOnly} methods that are in progress, so that a
 * shutdown can wait for them, interrupt them and report those that do not finish.
 * Thread-safe.
 */
@Internal
public final class CallsInProgress {

	private static final Duration POLL = Duration.ofMillis(100);

	/** How soon a destroy method ends a job that it does not wait for. */
	private static final Duration CUT_OFF = Duration.ofSeconds(1);

	private static final Pattern REACTIVE = Pattern
		.compile("(reactor\\.core\\.publisher|kotlin\\.coroutines|io\\.reactivex)\\..*");

	/** The outermost call of each thread. */
	private final Map<Thread, Run> calls = new HashMap<>();

	/** The runs of reactive methods, which have no thread. */
	private final Set<Run> subscriptions = new HashSet<>();

	/**
	 * The jobs already logged as interrupted or unfinished, to avoid a second warning.
	 */
	private final Set<String> reported = new HashSet<>();

	private @Nullable Long destroyingSince;

	private @Nullable Awaited awaited;

	private BooleanSupplier moreTasks = () -> false;

	/**
	 * Let a shutdown wait for tasks that have yet to make their call.
	 */
	synchronized void awaitTasksWhile(BooleanSupplier moreTasks) {
		this.moreTasks = moreTasks;
	}

	/**
	 * Note that this thread begins a run.
	 * @return ends the run, and takes whether it was cancelled
	 */
	synchronized Consumer<Boolean> begin(Job job, Caller caller) {
		Run run = new Run(job, caller, caller.startsUp(job));
		if (!run.isReactive()) {
			this.calls.putIfAbsent(run.thread, run);
		}
		else {
			this.subscriptions.add(run);
		}
		if (this.awaited != null && caller.run() != null && !run.startUp) {
			run.awaited = true;
			this.awaited.runs.add(run);
		}
		return (cancelled) -> end(run, cancelled);
	}

	private synchronized void end(Run run, boolean cancelled) {
		boolean cutOff = this.destroyingSince != null && System.nanoTime() - this.destroyingSince < CUT_OFF.toNanos();
		if (run.awaited && cutOff) {
			report(run);
		}
		else if (cancelled && !run.caller.isDirect() && run.job.triggers().isScheduled()) {
			// Spring does that when it destroys the scheduler or the bean
			reportUnfinished(run);
		}
		this.calls.remove(run.thread, run);
		this.subscriptions.remove(run);
		notifyAll();
	}

	private Stream<Run> runs() {
		return Stream.concat(this.calls.values().stream(), this.subscriptions.stream());
	}

	/**
	 * Return the runs that the shutdown on this thread waits for. A start-up task is not
	 * among them, because the successor repeats it.
	 * @return the runs that are in progress now
	 */
	public synchronized Awaited toAwait() {
		Thread closer = Thread.currentThread();
		boolean closedBySubscription = !this.subscriptions.isEmpty() && isReactive(closer.getStackTrace());
		List<Run> runs = runs().filter((run) -> !run.startUp)
			.filter((run) -> run.isReactive() ? !closedBySubscription : run.thread != closer)
			.toList();
		runs.forEach((run) -> run.awaited = true);
		// The other tasks may need the thread that is closing the context
		boolean closedByAJob = closedBySubscription || this.calls.containsKey(closer) || TaskRun.current() != null;
		this.awaited = new Awaited(runs, closedByAJob ? () -> false : this.moreTasks);
		return this.awaited;
	}

	/**
	 * A subscription has no thread, so any reactive code that starts the shutdown counts
	 * as the job.
	 */
	private static boolean isReactive(StackTraceElement[] stack) {
		return Stream.of(stack).anyMatch((frame) -> REACTIVE.matcher(frame.getClassName()).matches());
	}

	private static boolean isExiting(Run run) {
		if (!run.isReactive()) {
			return OwnedThreads.isClosing(run.thread);
		}
		// The thread that has subscribed may be a virtual one, which is not listed
		return Stream
			.concat(Stream.<StackTraceElement[]>of(run.thread.getStackTrace()),
					Thread.getAllStackTraces().values().stream())
			.anyMatch((stack) -> OwnedThreads.isExiting(stack) && isReactive(stack));
	}

	/**
	 * Interrupt each scheduled run and start-up task, unless it has started the shutdown.
	 * A direct call goes on, because whoever owns its thread may still wait for it. So
	 * does a subscription, whose work need not end when it is cancelled.
	 */
	public synchronized void interrupt() {
		Set<String> interrupted = new TreeSet<>();
		this.calls.forEach((thread, run) -> {
			if (!run.caller.isDirect() && !OwnedThreads.isClosing(thread)) {
				thread.interrupt();
				// A start-up task is reported when it fails
				if (!run.startUp && this.reported.add(run.job.name())) {
					interrupted.add(run.job.name());
				}
			}
		});
		if (!interrupted.isEmpty()) {
			StopLog.interrupting(interrupted);
		}
	}

	/**
	 * The wait is over, and the executors are about to be destroyed. A job that ends
	 * right away is reported as cut off. One that its executor goes on waiting for is
	 * not.
	 */
	public synchronized void destroyingExecutors() {
		this.destroyingSince = System.nanoTime();
	}

	/**
	 * Warn about each job that is still running after the shutdown's wait, once.
	 */
	public synchronized void reportUnfinished() {
		runs().forEach(this::reportUnfinished);
	}

	private void reportUnfinished(Run run) {
		if (run.awaited && !isExiting(run)) {
			report(run);
		}
	}

	private void report(Run run) {
		if (this.reported.add(run.job.name())) {
			StopLog.unfinished(run.job.name());
		}
	}

	/**
	 * The runs that a shutdown waits for.
	 */
	public final class Awaited {

		private final List<Run> runs;

		/** Not called under the lock, because it takes that of the election. */
		private final BooleanSupplier moreTasks;

		private Awaited(List<Run> runs, BooleanSupplier moreTasks) {
			this.runs = new ArrayList<>(runs);
			this.moreTasks = moreTasks;
		}

		/**
		 * Return whether each run has ended, or is blocked in {@link System#exit}.
		 * @return whether there is nothing to wait for
		 */
		public boolean isDone() {
			boolean more = this.moreTasks.getAsBoolean();
			synchronized (CallsInProgress.this) {
				List<Run> left = runs().filter(this.runs::contains).toList();
				return left.isEmpty() ? !more : left.stream().allMatch(CallsInProgress::isExiting);
			}
		}

		/**
		 * Return what remains to wait for.
		 * @return the names of the jobs
		 */
		public List<String> remaining() {
			synchronized (CallsInProgress.this) {
				return runs().filter((run) -> this.runs.contains(run) && !isExiting(run))
					.map((run) -> run.job.name())
					.toList();
			}
		}

		/**
		 * Wait until {@link #isDone()}.
		 * @param deadline the latest {@link System#nanoTime()} to return at
		 */
		public void await(long deadline) {
			try {
				while (!isDone() && deadline - System.nanoTime() > 0) {
					synchronized (CallsInProgress.this) {
						// Nothing signals that a job has called System.exit
						TimeUnit.NANOSECONDS.timedWait(CallsInProgress.this,
								Math.min(POLL.toNanos(), deadline - System.nanoTime()));
					}
				}
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}

	}

	/**
	 * Equal only to itself, because the runs of one job can overlap.
	 */
	private static final class Run {

		private final Job job;

		private final Caller caller;

		private final boolean startUp;

		/** The thread that has made the call, or has subscribed. */
		private final Thread thread = Thread.currentThread();

		/** Whether the shutdown has waited for it. */
		private boolean awaited;

		Run(Job job, Caller caller, boolean startUp) {
			this.job = job;
			this.caller = caller;
			this.startUp = startUp;
		}

		boolean isReactive() {
			return this.job.reactive() != null;
		}

	}

}
