package io.macula.gossip.distribution.frame;

import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import org.awaitility.Awaitility;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A call that is parked in a timed wait on a thread of its own.
 */
final class BlockedCall {

	private final FutureTask<Boolean> task;

	private BlockedCall(FutureTask<Boolean> task) {
		this.task = task;
	}

	/**
	 * Start the call and return once it is parked. Fails if it returns without waiting.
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
	 * Wait up to 10 seconds for the result. The call's own timeout must be longer, so
	 * that a missed wake-up fails the test.
	 */
	boolean result() throws Exception {
		return this.task.get(10, TimeUnit.SECONDS);
	}

}
