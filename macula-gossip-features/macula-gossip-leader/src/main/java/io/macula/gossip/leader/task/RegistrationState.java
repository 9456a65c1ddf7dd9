package io.macula.gossip.leader.task;

import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.Assert;

/**
 * Submits a task's late runs with the thread-local state of its registration. The
 * scheduler's {@code TaskDecorator} restores that state around the submission, and then
 * captures it for the run as for any task. Around the run itself it would be nested, and
 * a decorator that takes a lock would wait for itself. Thread-safe.
 */
final class RegistrationState {

	private final TaskScheduler scheduler;

	private final Runnable task;

	private final Runnable submission = this::schedule;

	private final Runnable decorated;

	private final Executor thread;

	private volatile @Nullable Runnable lateRun;

	private volatile boolean scheduled;

	/**
	 * Capture this thread's state.
	 * @param thread runs the submissions, in order
	 */
	RegistrationState(TaskScheduler scheduler, Runnable task, Executor thread) {
		this.thread = thread;
		this.scheduler = scheduler;
		this.task = task;
		// A method is registered by the start-up thread, which has no state of its own
		boolean method = TaskAdapters.unwrap(task) instanceof ScheduledMethodRunnable;
		this.decorated = method ? this.submission : decorate(scheduler, task, this.submission);
	}

	private static Runnable decorate(TaskScheduler scheduler, Runnable task, Runnable submission) {
		try {
			return TaskAdapters.decorate(scheduler, task, submission);
		}
		catch (ClassCastException ex) {
			// The decorator takes only the scheduler's own futures
			return submission;
		}
	}

	@Nullable Future<?> submit(Runnable lateRun) {
		this.lateRun = lateRun;
		if (this.decorated == this.submission) {
			return schedule();
		}
		// The decorator may block, and this is the election's thread
		FutureTask<Boolean> submitted = new FutureTask<>(() -> {
			this.scheduled = false;
			this.decorated.run();
			Assert.state(this.scheduled, "the TaskDecorator has skipped it");
		}, true);
		this.thread.execute(submitted);
		return submitted;
	}

	private @Nullable Future<?> schedule() {
		this.scheduled = true;
		return this.scheduler.schedule(TaskAdapters.adapt(this.task, Objects.requireNonNull(this.lateRun)),
				Instant.EPOCH);
	}

}
