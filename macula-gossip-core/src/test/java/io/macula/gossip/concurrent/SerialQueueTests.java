package io.macula.gossip.concurrent;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SerialQueue} with a {@link SizedBacklog}.
 */
class SerialQueueTests {

	private static final int LIMIT = 10;

	private final Queue<Runnable> thread = new ArrayDeque<>();

	private final List<String> consumed = new CopyOnWriteArrayList<>();

	private final SizedBacklog<String> backlog = new SizedBacklog<>(String::length,
			(queued, size) -> queued + size <= LIMIT);

	@Test
	void burstShouldTakeOneTaskAndRefuseWhatDoesNotFit() throws Exception {
		SerialQueue<String> queue = new SerialQueue<>(this.thread::add, this.backlog, this.consumed::add);
		assertThat(Stream.of("four", "three", "too long", "1").map(queue::offer)).containsExactly(true, true, false,
				true);
		assertThat(queue.awaitIdle(System.nanoTime())).isFalse();
		assertThat(this.thread).hasSize(1);
		this.thread.remove().run();
		assertThat(this.consumed).containsExactly("four", "three", "1");
		assertThat(this.backlog.bytes()).isZero();
	}

	@Test
	void itemShouldKeepItsRoomWhileItIsConsumed() {
		SerialQueue<String> queue = new SerialQueue<>(Runnable::run, this.backlog,
				(item) -> this.consumed.add(item + " " + this.backlog.bytes()));
		queue.offer("four");
		assertThat(this.consumed).containsExactly("four 4");
	}

	@Test
	void whenTheConsumerFailsShouldContinue() {
		SerialQueue<String> queue = new SerialQueue<>(this.thread::add, this.backlog, (item) -> {
			this.consumed.add(item);
			SerialQueueTests.<RuntimeException>throwAsKotlinCan(new Throwable("for the test"));
		});
		Stream.of("a", "b").forEach(queue::offer);
		this.thread.remove().run();
		assertThat(this.consumed).containsExactly("a", "b");
	}

	@SuppressWarnings("unchecked")
	private static <T extends Throwable> void throwAsKotlinCan(Throwable failure) throws T {
		throw (T) failure;
	}

	@Test
	void whenTheConsumerInterruptsItselfShouldNotDisturbTheNextItem() {
		SerialQueue<String> queue = new SerialQueue<>(this.thread::add, this.backlog, (item) -> {
			this.consumed.add(item + " " + Thread.interrupted());
			if (item.equals("a")) {
				Thread.currentThread().interrupt();
			}
		});
		Stream.of("a", "b").forEach(queue::offer);
		this.thread.remove().run();
		assertThat(this.consumed).containsExactly("a false", "b false");
	}

	@Test
	void whenTheExecutorIsShutDownShouldKeepTheItemsForDiscarding() throws Exception {
		SerialQueue<String> queue = new SerialQueue<>((task) -> {
			throw new RejectedExecutionException();
		}, this.backlog, this.consumed::add);
		Stream.of("a", "b").forEach(queue::offer);
		assertThat(queue.awaitIdle(System.nanoTime())).isTrue();
		assertThat(queue.discard()).containsExactly("a", "b");
		assertThat(this.backlog.bytes()).isZero();
	}

	@Test
	void itemsOfSeveralThreadsShouldArriveOnceAndInTheOrderOfEach() throws Exception {
		ExecutorService threads = Executors.newCachedThreadPool();
		List<String> items = new ArrayList<>();
		SerialQueue<String> queue = new SerialQueue<>(threads, this.backlog, items::add);
		long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
		List<String> senders = List.of("a", "b", "c");
		try {
			threads.invokeAll(senders.stream().<Callable<Boolean>>map((sender) -> () -> {
				for (int i = 0; i < 2000; i++) {
					while (!queue.offer(sender + i)) {
						queue.await(() -> this.backlog.bytes() <= LIMIT / 2, deadline);
					}
				}
				return true;
			}).toList());
			assertThat(queue.awaitIdle(deadline)).isTrue();
		}
		finally {
			threads.shutdownNow();
		}
		for (String sender : senders) {
			assertThat(items.stream().filter((item) -> item.startsWith(sender)).toList())
				.isEqualTo(IntStream.range(0, 2000).mapToObj((i) -> sender + i).toList());
		}
	}

}
