package io.macula.gossip.service.dispatch;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.macula.gossip.EventStatistics;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.fixture.TestEvents;
import io.macula.gossip.service.diagnostics.RateLimitedLog;
import org.apache.commons.logging.Log;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;

/**
 * Tests for {@link EventDispatcher}.
 */
@Timeout(20)
class EventDispatcherTests {

	private static final Duration LONG = Duration.ofSeconds(10);

	private final Log logger = mock();

	private final RateLimitedLog warnings = new RateLimitedLog(this.logger, System::nanoTime);

	private final List<String> delivered = new CopyOnWriteArrayList<>();

	@Test
	void eventsShouldBeDeliveredInOrderOnOneBackgroundThread() {
		List<Thread> threads = new CopyOnWriteArrayList<>();
		EventDispatcher dispatcher = dispatcher(1000,
				List.of((event) -> threads.add(Thread.currentThread()), this::record));
		for (int i = 0; i < 500; i++) {
			dispatcher.dispatch(TestEvents.up("n" + i + "@h"));
		}
		assertThat(dispatcher.awaitDelivery(LONG)).isTrue();
		assertThat(this.delivered).hasSize(500).startsWith("n0@h", "n1@h").endsWith("n499@h");
		assertThat(threads.stream().distinct()).hasSize(1).doesNotContain(Thread.currentThread());
		assertThat(threads.get(0).getName()).isEqualTo("test-events");
		assertThat(threads.get(0).isDaemon()).isTrue();
	}

	@Test
	void whenListenerThrowsShouldLogTheErrorAndKeepDeliveringEvents() {
		EventDispatcher dispatcher = dispatcher(10, List.of((event) -> {
			throw new IllegalStateException("listener");
		}, (event) -> {
			throw new AssertionError("listener");
		}, this::record));
		dispatcher.dispatch(TestEvents.up("a@h"));
		dispatcher.dispatch(TestEvents.up("b@h"));
		assertThat(dispatcher.awaitDelivery(LONG)).isTrue();
		assertThat(this.delivered).containsExactly("a@h", "b@h");
		then(this.logger).should()
			.error(eq("A listener failed on NodeUpEvent[cluster=test, node=a@h]"), any(IllegalStateException.class));
	}

	@Test
	void queuedUpEventsShouldBeDeliveredBeforeQueuedDiscoveryEvents() {
		CountDownLatch released = new CountDownLatch(1);
		CountDownLatch blocked = new CountDownLatch(1);
		EventDispatcher dispatcher = dispatcher(100, List.of((event) -> {
			blocked.countDown();
			await(released);
		}, this::record));
		dispatcher.dispatch(TestEvents.up("first@h"));
		await(blocked);
		for (int i = 0; i < 20_000; i++) {
			dispatcher.dispatch(TestEvents.discovered("forged" + i + "@h"));
		}
		dispatcher.dispatch(TestEvents.up("a@h"));
		dispatcher.dispatch(TestEvents.up("b@h"));
		assertThat(dispatcher.awaitDelivery(Duration.ofMillis(1))).isFalse();
		assertThat(dispatcher.statistics()).isEqualTo(new EventStatistics(102, 19_900));
		this.warnings.flush();
		then(this.logger).should().warn(contains("; dropped "));
		released.countDown();
		assertThat(dispatcher.awaitDelivery(LONG)).isTrue();
		assertThat(this.delivered).startsWith("first@h", "a@h", "b@h", "forged0@h").hasSize(103);
		assertThat(dispatcher.statistics().waiting()).isZero();
	}

	@Test
	void whenDeliveryThreadFailsToStartShouldKeepEventsQueuedUntilAThreadStarts() {
		AtomicInteger broken = new AtomicInteger(1);
		EventDispatcher dispatcher = new EventDispatcher((task) -> {
			if (broken.getAndDecrement() > 0) {
				throw new OutOfMemoryError("unable to create native thread");
			}
			task.run();
		}, 100, List.of(() -> List.of(this::record)), List.of(), this.logger,
				new RateLimitedLog(this.logger, System::nanoTime), () -> {
				});
		assertThatExceptionOfType(OutOfMemoryError.class).isThrownBy(() -> dispatcher.dispatch(TestEvents.up("a@h")));
		assertThat(this.delivered).isEmpty();
		dispatcher.dispatch(TestEvents.up("b@h"));
		assertThat(this.delivered).containsExactly("a@h", "b@h");
		assertThat(dispatcher.statistics().waiting()).isZero();
	}

	@Test
	void whenLoggerThrowsShouldKeepDeliveringEvents() {
		willThrow(new IllegalStateException("disk full")).given(this.logger).error(any(), any());
		EventDispatcher dispatcher = dispatcher(10, List.of((event) -> {
			throw new IllegalStateException("listener");
		}, this::record));
		dispatcher.dispatch(TestEvents.up("a@h"));
		dispatcher.dispatch(TestEvents.up("b@h"));
		assertThat(dispatcher.awaitDelivery(LONG)).isTrue();
		assertThat(this.delivered).containsExactly("a@h", "b@h");
	}

	@Test
	void whenListenerFailsOnDiscoveryEventsShouldRateLimitTheLog() {
		EventDispatcher dispatcher = dispatcher(1000, List.of((event) -> {
			throw new IllegalStateException("listener");
		}));
		for (int i = 0; i < 500; i++) {
			dispatcher.dispatch(TestEvents.discovered("n" + i + "@h"));
		}
		assertThat(dispatcher.awaitDelivery(LONG)).isTrue();
		then(this.logger).should(never()).error(any(), any());
		this.warnings.flush();
		then(this.logger).should().warn(any());
		then(this.logger).should()
			.warn("A listener failed on NodeDiscoveredEvent[cluster=test, node=n0@h]: "
					+ "java.lang.IllegalStateException: listener");
	}

	@Test
	void whenEventsAreQueuedShouldKeepTheOrderForEachNode() {
		CountDownLatch released = new CountDownLatch(1);
		CountDownLatch blocked = new CountDownLatch(1);
		List<String> kinds = new CopyOnWriteArrayList<>();
		EventDispatcher dispatcher = dispatcher(100, List.of((event) -> {
			blocked.countDown();
			await(released);
			kinds.add(event.getKind() + " " + event.getNode().name());
		}));
		dispatcher.dispatch(TestEvents.up("first@h"));
		await(blocked);
		dispatcher.dispatch(TestEvents.discovered("other@h"));
		dispatcher.dispatch(TestEvents.discovered("a@h"));
		dispatcher.dispatch(TestEvents.up("a@h"));
		for (int i = 0; i < 2000; i++) {
			dispatcher.dispatch(TestEvents.metadata("a@h"));
		}
		dispatcher.dispatch(TestEvents.down("a@h"));
		assertThat(dispatcher.statistics().waiting()).as("only a node's latest metadata event stays queued")
			.isEqualTo(5);
		released.countDown();
		assertThat(dispatcher.awaitDelivery(LONG)).isTrue();
		assertThat(kinds).containsExactly("UP first@h", "DISCOVERED a@h", "UP a@h", "METADATA a@h", "DOWN a@h",
				"DISCOVERED other@h");
	}

	@Test
	void whenListenerFailsOnUpEventsShouldLogEveryFailure() {
		EventDispatcher dispatcher = dispatcher(10, List.of((event) -> {
			throw new IllegalStateException("listener");
		}));
		for (int i = 0; i < 9; i++) {
			dispatcher.dispatch(TestEvents.up("n" + i + "@h"));
		}
		assertThat(dispatcher.awaitDelivery(LONG)).isTrue();
		then(this.logger).should(times(9)).error(any(), any(IllegalStateException.class));
	}

	@Test
	void awaitDeliveryShouldNotDeadlockWhenCalledFromAListener() {
		List<Boolean> results = new CopyOnWriteArrayList<>();
		EventDispatcher[] dispatcher = new EventDispatcher[1];
		dispatcher[0] = dispatcher(10, List.of((event) -> results.add(dispatcher[0].awaitDelivery(LONG))));
		dispatcher[0].dispatch(TestEvents.up("a@h"));
		assertThat(dispatcher[0].awaitDelivery(LONG)).isTrue();
		assertThat(results).containsExactly(false);
	}

	private EventDispatcher dispatcher(int capacity, List<Consumer<GossipEvent>> listeners) {
		return new EventDispatcher(new OwnedThreads(Thread::new).pool("test-events", 1), capacity,
				List.of(() -> listeners), List.of(), this.logger, this.warnings, () -> {
				});
	}

	private void record(GossipEvent event) {
		this.delivered.add(event.getNode().name().value());
	}

	private static void await(CountDownLatch latch) {
		try {
			assertThat(latch.await(10, TimeUnit.SECONDS)).isTrue();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
