package io.macula.gossip.distribution.frame;

import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ByteBudget}.
 */
@Timeout(30)
class ByteBudgetTests {

	private static final long LONG_TIMEOUT = TimeUnit.SECONDS.toNanos(20);

	private final ByteBudget budget = new ByteBudget(10);

	private final ByteBudget.Reservation one = this.budget.account().newReservation();

	private final ByteBudget.Reservation other = this.budget.account().newReservation();

	@Test
	void reservationsShouldNotExceedTheBudgetInTotal() throws Exception {
		assertThat(this.one.resize(7, 0)).isTrue();
		assertThat(this.other.resize(4, 1)).isFalse();
		assertThat(this.other.raise(3)).isTrue();
		assertThat(this.one.raise(8)).isFalse();
		assertThat(this.one.raise(2))
			.as("raise() succeeds if the reservation already holds more than the requested size")
			.isTrue();
		assertThat(this.budget.held()).isEqualTo(10);
		assertThat(this.one.resize(2, 0)).isTrue();
		assertThat(this.budget.held()).isEqualTo(5);
	}

	@Test
	void onlyTheNewOwnerShouldBeAbleToReleaseATransferredReservation() {
		this.one.raise(7);
		ByteBudget.Reservation last = this.one.handOver();
		this.one.close();
		assertThat(this.budget.held()).isEqualTo(7);
		last.close();
		last.close();
		assertThat(this.budget.held()).isZero();
	}

	@Test
	void resizeShouldBlockUntilEnoughBytesAreReleased() throws Exception {
		this.one.raise(10);
		BlockedCall resize = BlockedCall.start(() -> this.other.resize(10, LONG_TIMEOUT));
		this.one.close();
		assertThat(resize.result()).isTrue();
		assertThat(this.budget.held()).isEqualTo(10);
	}

	@Test
	void oneConsumerShouldNotBeAbleToExhaustTheBudgetWithSeveralReservations() throws Exception {
		ByteBudget.Account greedy = this.budget.account();
		assertThat(greedy.newReservation().raise(4)).isTrue();
		ByteBudget.Reservation second = greedy.newReservation();
		assertThat(second.resize(3, 1)).isFalse();
		assertThat(second.resize(2, 0)).isTrue();
		assertThat(this.budget.refusals()).isOne();
		assertThat(this.one.raise(4)).as("another consumer can reserve the remaining bytes").isTrue();
		assertThat(this.budget.held()).isEqualTo(10);
	}

}
