package io.macula.gossip.leader.job;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.macula.gossip.Internal;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.leader.Leadership;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * The scheduled runs and start-up tasks that are in progress, for the shutdown. A direct
 * call is not among them, because whoever owns its thread may still wait for it.
 * Thread-safe.
 */
@Internal
public final class RunningJobs {

	private static final Log logger = LogFactory.getLog(Leadership.class);

	private final Map<Thread, Job> jobs = new HashMap<>();

	private final Map<Thread, CompletableFuture<?>> delayedCatchUps = new ConcurrentHashMap<>();

	/**
	 * Note that this thread runs a job.
	 * @return {@code false} if it is inside another; otherwise {@link #end} must follow
	 */
	synchronized boolean begin(Job job) {
		return this.jobs.putIfAbsent(Thread.currentThread(), job) == null;
	}

	synchronized void end() {
		this.jobs.remove(Thread.currentThread());
	}

	/**
	 * Make the catch-up run of a job with a fixed delay.
	 */
	void runDelayedCatchUp(Runnable run) {
		CompletableFuture<Boolean> ended = new CompletableFuture<>();
		this.delayedCatchUps.put(Thread.currentThread(), ended);
		try {
			run.run();
		}
		finally {
			this.delayedCatchUps.remove(Thread.currentThread());
			ended.complete(true);
		}
	}

	/**
	 * Return the end of the catch-up runs of the jobs with a fixed delay.
	 * @return completes when those that are in progress have returned
	 */
	public CompletableFuture<?> delayedCatchUps() {
		return CompletableFuture.allOf(this.delayedCatchUps.entrySet()
			.stream()
			.filter((run) -> !OwnedThreads.isClosing(run.getKey()))
			.map(Map.Entry::getValue)
			.toArray(CompletableFuture<?>[]::new));
	}

	/**
	 * Interrupt each job, unless it has started the shutdown.
	 */
	public synchronized void interrupt() {
		Set<String> scheduled = new TreeSet<>();
		this.jobs.forEach((thread, job) -> {
			if (!OwnedThreads.isClosing(thread)) {
				thread.interrupt();
				// A start-up task is reported when it fails
				if (!job.isStartUpTask()) {
					scheduled.add(job.name());
				}
			}
		});
		if (!scheduled.isEmpty()) {
			logger.warn(
					"Interrupting the @LeaderOnly methods %s, because this instance is stopping and Spring no longer waits for them. To give them time, raise spring.lifecycle.timeout-per-shutdown-phase, or set await-termination and its period for their scheduler or executor."
						.formatted(scheduled));
		}
	}

}
