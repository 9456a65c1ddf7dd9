package io.macula.gossip.leader.job;

import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.concurrent.RetryingExecutor;
import io.macula.gossip.leader.Leadership;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;

/**
 * Starts catch-up runs on their job's scheduler, or behind the other start-up tasks. A
 * run for which no thread can start is kept. Thread-safe.
 */
final class CatchUpExecutor {

	private static final Log logger = LogFactory.getLog(Leadership.class);

	private final Supplier<JobScheduling> scheduling;

	private final OwnedThreads threads = new OwnedThreads();

	private final ExecutorService startUpThread = this.threads.pool("gossip-leader-start-up-", 1, Integer.MAX_VALUE);

	private final Executor startUpTasks = new RetryingExecutor(this.startUpThread);

	private final Map<String, RetryingExecutor> schedulers = new ConcurrentHashMap<>();

	private final Queue<Accepted> accepted = new ConcurrentLinkedQueue<>();

	CatchUpExecutor(Supplier<JobScheduling> scheduling) {
		this.scheduling = scheduling;
	}

	void execute(FirstRun firstRun, Runnable task) {
		try {
			(firstRun.scheduled() ? scheduler(firstRun.scheduler()) : this.startUpTasks).execute(task);
		}
		catch (RejectedExecutionException ex) {
			logger.debug("Not starting a catch-up run, because the application is stopping", ex);
		}
	}

	private RetryingExecutor scheduler(String qualifier) {
		return this.schedulers.computeIfAbsent(qualifier, (key) -> new RetryingExecutor((task) -> {
			Future<?> future = this.scheduling.get().execute(qualifier, task);
			if (future != null) {
				this.accepted.add(new Accepted(qualifier, task, future));
			}
		}));
	}

	/**
	 * Keep the tasks that a scheduler has accepted and lost. A
	 * {@code SimpleAsyncTaskScheduler} starts their threads later, and only the future
	 * shows a failure.
	 */
	void keepLostTasks() {
		for (Accepted each : this.accepted) {
			if (isDone(each.future()) && this.accepted.remove(each)
					&& failureOf(each.future()) instanceof OutOfMemoryError error) {
				scheduler(each.qualifier()).keep(each.task(), error);
			}
		}
	}

	private static boolean isDone(Future<?> future) {
		try {
			return future.isDone();
		}
		catch (RuntimeException ex) {
			// An application's own scheduler may implement only what Spring calls
			return true;
		}
	}

	private static @Nullable Throwable failureOf(Future<?> done) {
		try {
			done.get(0, TimeUnit.NANOSECONDS);
		}
		catch (ExecutionException | TimeoutException | RuntimeException ex) {
			return NestedExceptionUtils.getMostSpecificCause(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		return null;
	}

	void close() {
		this.threads.shutDown(this.startUpThread);
		this.schedulers.values().forEach(RetryingExecutor::discard);
	}

	private record Accepted(String qualifier, Runnable task, Future<?> future) {
	}

}
