package io.macula.gossip.beam;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.concurrent.IsolatedThreads;
import io.macula.gossip.etf.Term;
import io.macula.gossip.testing.ThreadShortage;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mockito.MockedStatic;

import org.springframework.core.ResolvableType;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mockStatic;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.times;

/**
 * Tests for {@link Subscription} during a shortage of threads.
 */
class SubscriptionTests {

	private final ThreadShortage shortage = new ThreadShortage();

	private final Statistics statistics = new Statistics();

	private final QueueMemory memory = spy(new QueueMemory(1 << 28));

	private final List<Object> received = new CopyOnWriteArrayList<>();

	private final CompletableFuture<Void> released = new CompletableFuture<>();

	private Subscription subscription;

	@BeforeEach
	void offerTwoMessagesInAShortage() {
		try (MockedStatic<IsolatedThreads> threads = mockStatic(IsolatedThreads.class)) {
			threads.when(IsolatedThreads::platform).thenReturn(this.shortage);
			this.subscription = new Subscription("orders", "", ResolvableType.forClass(Term.class), this::receive,
					new ElixirReader(null), this.statistics, this.memory);
		}
		this.subscription.start();
		this.shortage.begin();
		assertThatNoException().isThrownBy(() -> {
			this.subscription.offer("orders", Term.of(1));
			this.subscription.offer("orders", Term.of(2));
			this.subscription.offer("orders", Term.of(3));
		});
		Awaitility.await().until(() -> !this.received.isEmpty());
	}

	private void receive(Object message) {
		this.received.add(message);
		this.released.join();
	}

	@AfterEach
	void close() {
		this.released.complete(null);
		this.subscription.close();
	}

	@Test
	void shouldDeliverTheMessagesAndReleaseTheirBytes() {
		this.released.complete(null);
		Awaitility.await().untilAsserted(() -> then(this.memory).should(times(3)).release(anyLong()));
		assertThat(this.received).containsExactly(Term.of(1), Term.of(2), Term.of(3));
	}

	@Test
	void whenClosedShouldCountTheWaitingMessagesAsMissed() {
		this.subscription.close();
		assertThat(this.statistics.get(Statistics.Result.MISSED)).isEqualTo(2);
	}

}
