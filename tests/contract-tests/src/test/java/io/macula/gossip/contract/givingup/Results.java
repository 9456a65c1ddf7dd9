package io.macula.gossip.contract.givingup;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

import io.macula.gossip.testing.GivingUp;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Treats a method's future, {@code Mono} or {@code Flux} alike.
 */
final class Results {

	static final Duration TIMEOUT = Duration.ofSeconds(20);

	private Results() {
	}

	/**
	 * Give up a result that is not complete. A publisher is subscribed to first.
	 */
	static void giveUp(GivingUp way, Object result) {
		if (result instanceof CompletableFuture<?> future) {
			way.end(future);
			assertThat(future).isCompletedExceptionally();
		}
		else if (way == GivingUp.CANCELLED) {
			assertThat(futureOf(result).cancel(true)).as("the result was pending").isTrue();
		}
		else {
			Duration timeout = Duration.ofMillis((way == GivingUp.TIMED_OUT) ? 1 : 0);
			assertThat(futureOf(Flux.from((Publisher<?>) result).timeout(timeout))).failsWithin(TIMEOUT)
				.withThrowableThat()
				.withCauseInstanceOf(TimeoutException.class);
		}
	}

	/**
	 * Wait for a result's last value.
	 */
	static Object valueOf(Object result) {
		return assertThat(futureOf(result)).succeedsWithin(TIMEOUT).actual();
	}

	private static CompletableFuture<?> futureOf(Object result) {
		return (result instanceof Publisher<?> publisher) ? Flux.from(publisher).takeLast(1).next().toFuture()
				: (CompletableFuture<?>) result;
	}

}
