package io.macula.gossip.service.runtime;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

import org.apache.commons.logging.Log;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willThrow;
import static org.mockito.Mockito.atLeastOnce;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link NetworkMonitor}.
 */
@Timeout(30)
class NetworkMonitorIT {

	private final Log log = mock();

	private final Semaphore polls = new Semaphore(0);

	private final AtomicInteger failures = new AtomicInteger();

	private BooleanSupplier settled = () -> true;

	private final NetworkMonitor monitor = new NetworkMonitor(Duration.ofMinutes(10), this::poll, this.log, "test");

	@AfterEach
	void close() {
		this.monitor.close();
	}

	@Test
	void whenNetworkIsStableShouldPollAheadOfScheduleOnlyAfterAWakeUpCall() throws Exception {
		this.monitor.start();
		for (int i = 0; i < 3; i++) {
			this.monitor.wakeUp();
			this.polls.acquire();
		}
		assertThat(this.polls.tryAcquire(1, TimeUnit.SECONDS)).isFalse();
	}

	@Test
	void whenNetworkInterfacesAreNotReadyShouldPollFrequently() throws Exception {
		this.settled = () -> false;
		this.monitor.start();
		this.monitor.wakeUp();
		assertThat(this.polls.tryAcquire(3, 5, TimeUnit.SECONDS)).isTrue();
	}

	@Test
	void whenPollFailsShouldLogAndKeepPolling() throws Exception {
		this.settled = () -> {
			if (this.failures.getAndIncrement() == 0) {
				throw new IllegalStateException("no luck");
			}
			return true;
		};
		this.monitor.start();
		this.monitor.wakeUp();
		this.polls.acquire(2);
		then(this.log).should().error(contains("network interfaces"), any(IllegalStateException.class));
	}

	@Test
	void whenPollAndLoggingBothFailShouldKeepPolling() throws Exception {
		this.settled = () -> {
			throw new OutOfMemoryError();
		};
		willThrow(new OutOfMemoryError()).given(this.log).error(any(), any());
		this.monitor.start();
		this.monitor.wakeUp();
		assertThat(this.polls.tryAcquire(2, 20, TimeUnit.SECONDS))
			.as("the monitor polls again after both a poll and the error logging have failed")
			.isTrue();
		then(this.log).should(atLeastOnce()).error(any(), any(OutOfMemoryError.class));
	}

	@Test
	void whenClosedShouldStopPolling() throws Exception {
		this.settled = () -> false;
		this.monitor.start();
		this.monitor.wakeUp();
		this.polls.acquire();
		this.monitor.close();
		this.polls.drainPermits();
		assertThat(this.polls.tryAcquire(2, 1, TimeUnit.SECONDS)).as("at most one more poll runs after close()")
			.isFalse();
	}

	private boolean poll() {
		this.polls.release();
		return this.settled.getAsBoolean();
	}

}
