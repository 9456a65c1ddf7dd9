package io.macula.gossip.autoconfigure;

import io.macula.gossip.concurrent.IsolatedThreads;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.support.PrivateScheduler;

import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Holds the scheduler that runs the gossip loops of all services. The scheduler is not a
 * bean itself: in an application without another one, Spring would run {@code @Async} and
 * {@code @Scheduled} methods on it regardless of qualifiers, and they would delay the
 * loops.
 */
final class LoopScheduler implements AutoCloseable {

	private final TaskScheduler taskScheduler;

	private final Runnable shutdown;

	/**
	 * Create an instance.
	 * @param taskScheduler the scheduler
	 * @param shutdown shuts the scheduler down
	 */
	LoopScheduler(TaskScheduler taskScheduler, Runnable shutdown) {
		this.taskScheduler = taskScheduler;
		this.shutdown = shutdown;
	}

	TaskScheduler taskScheduler() {
		return this.taskScheduler;
	}

	static LoopScheduler ofOneThread(String threadNamePrefix) {
		ThreadPoolTaskScheduler scheduler = new OneThread();
		scheduler.setRemoveOnCancelPolicy(true);
		OwnedThreads threads = new OwnedThreads();
		scheduler.setThreadFactory(threads.threadsOf(threadNamePrefix));
		scheduler.initialize();
		return new LoopScheduler(scheduler, () -> threads.shutDown(scheduler.getScheduledExecutor()));
	}

	static LoopScheduler ofVirtualThreads(String threadNamePrefix) {
		SimpleAsyncTaskScheduler scheduler = new VirtualThreads();
		scheduler.setThreadFactory(IsolatedThreads.virtual(threadNamePrefix));
		return new LoopScheduler(scheduler, scheduler::close);
	}

	@Override
	public void close() {
		this.shutdown.run();
	}

	@SuppressWarnings("serial")
	private static final class OneThread extends ThreadPoolTaskScheduler implements PrivateScheduler {

	}

	@SuppressWarnings("serial")
	private static final class VirtualThreads extends SimpleAsyncTaskScheduler implements PrivateScheduler {

	}

}
