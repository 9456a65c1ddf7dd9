package io.macula.gossip.cache.marks;

import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Fills}.
 */
class FillsTests {

	private final Fills fills = new Fills(new Marks(0));

	@Test
	void fillShouldBeFoundWhileOtherThreadsBeginAndEndTheirs() {
		Fills.Fill open = this.fills.join("open", 0, Thread.currentThread(), null);
		CompletableFuture<?> others = CompletableFuture.allOf(Stream
			.generate(() -> CompletableFuture.runAsync(() -> IntStream.range(0, 200_000).forEach((i) -> fill("other")),
					(task) -> new Thread(task).start()))
			.limit(4)
			.toArray(CompletableFuture[]::new));
		int misses = 0;
		while (!others.isDone()) {
			misses += (this.fills.of("open") != open) ? 1 : 0;
		}
		assertThat(others).isCompleted();
		assertThat(misses).isZero();
	}

	@Test
	void conditionShouldNotCountIfAFillBeginsAndEndsDuringItsTest() {
		assertThat(this.fills.holdsWithoutAFill(() -> fill("key"))).isFalse();
		assertThat(this.fills.holdsWithoutAFill(() -> true)).isTrue();
	}

	private boolean fill(String key) {
		this.fills.join(key, 0, Thread.currentThread(), null).leave(Thread.currentThread(), () -> {
		});
		return true;
	}

}
