package io.macula.gossip.event;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PublishFuture}.
 */
class PublishFutureTests {

	private static final PublishResult RESULT = new PublishResult(List.of(), List.of());

	private PublishFuture future;

	@Test
	void waitingForTheResultShouldRequestDeliveryConfirmation() throws Exception {
		assertThat(completedOnRequest().join()).isSameAs(RESULT);
		assertThat(completedOnRequest().get()).isSameAs(RESULT);
		assertThat(completedOnRequest().get(0, TimeUnit.SECONDS)).isSameAs(RESULT);
		assertThat(completedOnRequest().thenApply(PublishResult::delivered)).isCompletedWithValue(List.of());
	}

	@Test
	void futureShouldRequestDeliveryConfirmationOnlyIfACallerIsWaiting() {
		AtomicInteger requests = new AtomicInteger();
		new PublishFuture(requests::incrementAndGet).sent();
		assertThat(requests).hasValue(0);
		PublishFuture awaited = new PublishFuture(requests::incrementAndGet);
		awaited.thenApply(PublishResult::delivered);
		requests.set(0);
		awaited.sent();
		assertThat(requests).hasValue(1);
	}

	private PublishFuture completedOnRequest() {
		this.future = new PublishFuture(() -> this.future.complete(RESULT));
		return this.future;
	}

}
