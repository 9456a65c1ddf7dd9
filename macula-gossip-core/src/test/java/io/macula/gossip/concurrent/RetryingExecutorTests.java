package io.macula.gossip.concurrent;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;

import io.macula.gossip.testing.ThreadShortage;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for {@link RetryingExecutor}.
 */
class RetryingExecutorTests {

	private final ThreadShortage shortage = new ThreadShortage();

	private final OwnedThreads threads = new OwnedThreads(this.shortage);

	private final List<Integer> ran = new CopyOnWriteArrayList<>();

	private ExecutorService pool = this.threads.pool("worker", 1);

	private final Queue<Runnable> timer = new ArrayDeque<>();

	private final RetryingExecutor executor = new RetryingExecutor((task) -> this.pool.execute(task),
			(task, delay) -> this.timer.add(task));

	@AfterEach
	void close() {
		this.pool.shutdownNow();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void keptTasksShouldRunOnceAndInOrder(boolean queuesAndThrows) {
		if (queuesAndThrows) {
			this.pool = this.threads.timer("worker");
		}
		this.shortage.begin();
		execute(1);
		execute(2);
		this.timer.remove().run();
		assertThat(this.ran).isEmpty();
		this.shortage.end();
		this.timer.remove().run();
		assertRan(1, 2);
	}

	@Test
	void newTaskShouldNotOvertakeAKeptOne() {
		this.shortage.begin();
		execute(1);
		this.shortage.end();
		execute(2);
		this.timer.remove().run();
		assertRan(1, 2);
	}

	@Test
	void whenThePoolIsShutDownShouldDropKeptTasksAndRejectNewOnes() {
		this.shortage.begin();
		execute(1);
		this.pool.shutdown();
		this.timer.remove().run();
		Awaitility.await().until(() -> catchThrowable(() -> execute(2)) instanceof RejectedExecutionException);
		assertThat(this.executor.hasKeptTasks()).isFalse();
	}

	private void execute(int number) {
		this.executor.execute(() -> this.ran.add(number));
	}

	private void assertRan(Integer... numbers) {
		assertThat(this.timer).isEmpty();
		this.pool.shutdown();
		Awaitility.await().until(this.pool::isTerminated);
		assertThat(this.ran).containsExactly(numbers);
	}

}
