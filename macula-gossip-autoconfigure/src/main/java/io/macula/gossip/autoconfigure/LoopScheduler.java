package io.macula.gossip.autoconfigure;

import io.macula.gossip.concurrent.OwnedThreads;

import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Has the scheduler that the loops of all services run on. That is no bean itself: where
 * an application has no other one, Spring would run its {@code @Async} and
 * {@code @Scheduled} methods on it, whatever its qualifiers say, and those would hold the
 * loops up.
 *
 * @param taskScheduler the scheduler
 * @param shutdown ends it
 */
record LoopScheduler(TaskScheduler taskScheduler, Runnable shutdown) implements AutoCloseable {

	static LoopScheduler ofOneThread(String threadNamePrefix) {
		ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
		scheduler.setRemoveOnCancelPolicy(true);
		OwnedThreads threads = new OwnedThreads();
		scheduler.setThreadFactory(threads.daemons(threadNamePrefix));
		scheduler.initialize();
		return new LoopScheduler(scheduler, () -> threads.shutDown(scheduler.getScheduledExecutor()));
	}

	static LoopScheduler ofVirtualThreads(String threadNamePrefix) {
		SimpleAsyncTaskScheduler scheduler = new SimpleAsyncTaskScheduler();
		scheduler.setThreadNamePrefix(threadNamePrefix);
		scheduler.setVirtualThreads(true);
		return new LoopScheduler(scheduler, scheduler::close);
	}

	@Override
	public void close() {
		this.shutdown.run();
	}

}
