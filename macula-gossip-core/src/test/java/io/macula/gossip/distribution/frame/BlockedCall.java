package io.macula.gossip.distribution.frame;

import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import org.awaitility.Awaitility;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs a blocking call on a separate thread, so that a test can unblock the call and then
 * assert its result.
 */
final class BlockedCall {

	private final FutureTask<Boolean> task;

	private BlockedCall(FutureTask<Boolean> task) {
		this.task = task;
	}

	/**
	 * Start the call and wait until its thread blocks. The test fails if the call returns
	 * without blocking.
	 */
	static BlockedCall start(Callable<Boolean> call) {
		FutureTask<Boolean> task = new FutureTask<>(call);
		Thread thread = new Thread(task, "blocked-call");
		thread.setDaemon(true);
		thread.start();
		Awaitility.await().until(() -> task.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
		assertThat(task.isDone()).as("the call must block instead of returning immediately").isFalse();
		return new BlockedCall(task);
	}

	/**
	 * Wait up to 10 seconds for the call's result. If the call has a timeout of its own,
	 * that timeout must be longer than 10 seconds. Otherwise, a call that is never
	 * unblocked would still return in time, and the test could pass by mistake.
	 */
	boolean result() throws Exception {
		return this.task.get(10, TimeUnit.SECONDS);
	}

}
