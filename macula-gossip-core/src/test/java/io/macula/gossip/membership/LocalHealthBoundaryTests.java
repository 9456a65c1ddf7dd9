package io.macula.gossip.membership;

import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the exact thresholds above which {@link LocalHealth} postpones failure
 * detection. A tick is one periodic run of the failure detector, and an interval is the
 * time between two announcements.
 */
class LocalHealthBoundaryTests {

	private static final long INTERVAL = Duration.ofMillis(1500).toNanos();

	private static final long LATE = INTERVAL / 5;

	private static final long START = Long.MAX_VALUE - INTERVAL;

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void whenProcessPausesForExactlyTwoIntervalsShouldNotPostponeFailureDetection(boolean announcementsOnly) {
		LocalHealth health = new LocalHealth(INTERVAL, announcementsOnly, START);
		long now = START + 2 * INTERVAL;
		health.receiverPolled(now);
		health.ticked(now, now);
		assertThat(health.detectFrom()).isEqualTo(START);
	}

	/**
	 * After a process pause, either the failure detection timer or the UDP receiver
	 * thread may run first. Failure detection must be postponed equally in both cases.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void longProcessPauseShouldPostponeFailureDetection(boolean announcementsOnly) {
		long now = START + 2 * INTERVAL + 1;
		LocalHealth tickFirst = new LocalHealth(INTERVAL, announcementsOnly, START);
		tickFirst.ticked(now, now);
		tickFirst.receiverPolled(now);
		assertThat(tickFirst.detectFrom()).isEqualTo(now + 2 * INTERVAL);
		LocalHealth receiverFirst = new LocalHealth(INTERVAL, announcementsOnly, START);
		receiverFirst.receiverPolled(now);
		receiverFirst.ticked(now, now);
		assertThat(receiverFirst.detectFrom()).isEqualTo(now + 2 * INTERVAL);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void whenLocalTimerIsLateShouldPostponeFailureDetection(boolean announcementsOnly) {
		LocalHealth health = new LocalHealth(INTERVAL, announcementsOnly, START);
		health.ticked(START + LATE, START);
		assertThat(health.detectFrom()).isEqualTo(START);
		health.ticked(START + 2 * LATE + 1, START + LATE);
		assertThat(health.detectFrom()).isEqualTo(START + 2 * LATE + 1 + INTERVAL / 2);
	}

	@Test
	void whenLocalTimerIsLateTwiceInARowShouldPostponeFailureDetectionOnlyOnce() {
		LocalHealth health = new LocalHealth(INTERVAL, false, START);
		long first = START + LATE + 1;
		health.ticked(first, START);
		long second = first + LATE + 1;
		health.ticked(second, first);
		assertThat(health.detectFrom()).isEqualTo(first + INTERVAL / 2);
		long resumedAt = first + INTERVAL / 2;
		health.ticked(resumedAt, second);
		assertThat(health.detectFrom()).isEqualTo(resumedAt);
		long next = resumedAt + LATE + 1;
		health.ticked(next, resumedAt);
		assertThat(health.detectFrom()).as("once failure detection has resumed, a late timer postpones it again")
			.isEqualTo(next + INTERVAL / 2);
		health.ticked(next + 1, next);
		health.ticked(next + LATE + 2, next + 1);
		assertThat(health.detectFrom()).as("failure detection is postponed each time the timer starts to run late")
			.isEqualTo(next + LATE + 2 + INTERVAL / 2);
	}

	@Test
	void stalledReceiverThreadShouldPostponeFailureDetectionInHeartbeatMode() {
		LocalHealth health = new LocalHealth(INTERVAL, true, START);
		tickOnTime(health, 2 * INTERVAL);
		assertThat(health.detectFrom()).isEqualTo(START);
		long stalledAt = START + 2 * INTERVAL + 1;
		health.ticked(stalledAt, stalledAt);
		assertThat(health.detectFrom()).isEqualTo(stalledAt + INTERVAL / 2);
		health.receiverPolled(stalledAt + INTERVAL);
		assertThat(health.detectFrom())
			.as("failure detection waits half an interval, so that the receiver thread can read queued datagrams")
			.isEqualTo(stalledAt + INTERVAL + INTERVAL / 2);
		health.receiverPolled(stalledAt + INTERVAL + 1);
		health.ticked(stalledAt + INTERVAL + 1, stalledAt + INTERVAL + 1);
		assertThat(health.detectFrom())
			.as("failure detection is not postponed further once the receiver thread runs again")
			.isEqualTo(stalledAt + INTERVAL + INTERVAL / 2);
	}

	@Test
	void stalledReceiverThreadShouldNotPostponeFailureDetectionInDistributionMode() {
		LocalHealth health = new LocalHealth(INTERVAL, false, START);
		tickOnTime(health, 10 * INTERVAL);
		assertThat(health.detectFrom()).isEqualTo(START);
	}

	@Test
	void whenNetworkInterfaceIsAddedShouldPostponeFailureDetectionForExactlyTwoIntervals() {
		LocalHealth health = new LocalHealth(INTERVAL, true, START);
		health.interfaceJoined(START + 5);
		assertThat(health.detectFrom()).isEqualTo(START + 5 + 2 * INTERVAL);
		health.ticked(START + LATE + 10, START + 5);
		assertThat(health.detectFrom()).isEqualTo(START + 5 + 2 * INTERVAL);
	}

	private static void tickOnTime(LocalHealth health, long duration) {
		for (long at = 0; at <= duration; at += INTERVAL / 4) {
			health.ticked(START + at, START + at);
		}
	}

}
