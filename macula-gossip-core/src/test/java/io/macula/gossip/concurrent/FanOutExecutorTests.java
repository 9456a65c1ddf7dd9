package io.macula.gossip.concurrent;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link FanOutExecutor}.
 */
class FanOutExecutorTests {

	/** The threads that have been asked for, and have not begun. */
	private final Queue<Runnable> threads = new ArrayDeque<>();

	private final List<String> log = new ArrayList<>();

	private boolean shortage;

	private final FanOutExecutor executor = new FanOutExecutor((thread) -> {
		if (this.shortage) {
			throw new RejectedExecutionException();
		}
		this.threads.add(thread);
	});

	@Test
	void burstShouldNeedOneThreadAndOneOnStandby() {
		IntStream.range(0, 100).forEach((i) -> this.executor.execute(() -> this.log.add("task " + i)));
		assertThat(this.threads).hasSize(1);
		this.threads.remove().run();
		assertThat(this.log).hasSize(100).startsWith("task 0").endsWith("task 99");
		assertThat(this.threads).hasSize(1);
	}

	@Test
	void whileTasksBlockShouldRunTheRestOnOtherThreads() {
		for (int i = 0; i < 2; i++) {
			this.executor.execute(() -> {
				this.threads.remove().run();
				this.log.add("unblocked");
			});
		}
		this.executor.execute(() -> this.log.add("last"));
		this.threads.remove().run();
		assertThat(this.log).containsExactly("last", "unblocked", "unblocked");
	}

	@Test
	void whenNoThreadCanStandByShouldRefuseTheRestBeforeATaskBlocks() {
		this.executor.execute(task("first"));
		this.executor.execute(task("second"));
		this.shortage = true;
		this.threads.remove().run();
		this.executor.execute(task("third"));
		this.shortage = false;
		this.executor.execute(task("fourth"));
		this.threads.remove().run();
		assertThat(this.log).containsExactly("refused second", "ran first", "refused third", "ran fourth");
	}

	private Runnable task(String name) {
		return new FanOutExecutor.Refusable() {

			@Override
			public void run() {
				FanOutExecutorTests.this.log.add("ran " + name);
			}

			@Override
			public void refused() {
				FanOutExecutorTests.this.log.add("refused " + name);
			}

		};
	}

}
