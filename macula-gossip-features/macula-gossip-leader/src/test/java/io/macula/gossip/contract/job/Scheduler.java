package io.macula.gossip.contract.job;

import io.macula.gossip.testing.VirtualThreads;

import org.springframework.boot.task.SimpleAsyncTaskSchedulerBuilder;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * The schedulers that an application may run its jobs on.
 */
enum Scheduler {

	ONE_THREAD("spring.task.scheduling.pool.size=1"),

	POOL("spring.task.scheduling.pool.size=4"),

	/**
	 * Spring's scheduler for virtual threads. Before Java 21, the tests use that
	 * scheduler with a new platform thread for each job execution.
	 */
	VIRTUAL_THREADS("spring.threads.virtual.enabled=true"),

	QUALIFIED("scheduler=reports");

	final String property;

	Scheduler(String property) {
		this.property = property;
	}

	void register(GenericApplicationContext context) {
		if (this == QUALIFIED) {
			context.registerBean("taskScheduler", ThreadPoolTaskScheduler.class);
			context.registerBean("reports", ThreadPoolTaskScheduler.class);
		}
		if (this == VIRTUAL_THREADS && new VirtualThreads().missing().isPresent()) {
			context.registerBean("taskScheduler", SimpleAsyncTaskScheduler.class,
					() -> context.getBean(SimpleAsyncTaskSchedulerBuilder.class).build());
		}
	}

}
