package io.macula.gossip.membership;

import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the exact boundaries at which {@link LocalHealth} delays failure detection.
 */
class LocalHealthBoundaryTests {

	private static final long INTERVAL = Duration.ofMillis(1500).toNanos();

	private static final long LATE = INTERVAL / 5;

	private static final long START = Long.MAX_VALUE - INTERVAL;

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void whenStalledForTwoIntervalsShouldNotCountAsPause(boolean needsListening) {
		LocalHealth attention = new LocalHealth(INTERVAL, needsListening, START);
		long now = START + 2 * INTERVAL;
		attention.receiverPolled(now);
		attention.ticked(now, now);
		assertThat(attention.detectFrom()).isEqualTo(START);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void whenPausedLongerShouldGrantTwoIntervalsWhicheverThreadWakesFirst(boolean needsListening) {
		long now = START + 2 * INTERVAL + 1;
		LocalHealth ticked = new LocalHealth(INTERVAL, needsListening, START);
		ticked.ticked(now, now);
		ticked.receiverPolled(now);
		assertThat(ticked.detectFrom()).isEqualTo(now + 2 * INTERVAL);
		LocalHealth listening = new LocalHealth(INTERVAL, needsListening, START);
		listening.receiverPolled(now);
		listening.ticked(now, now);
		assertThat(listening.detectFrom()).isEqualTo(now + 2 * INTERVAL);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void whenTickIsOverAFifthOfAnIntervalLateShouldDelayDetection(boolean needsListening) {
		LocalHealth attention = new LocalHealth(INTERVAL, needsListening, START);
		attention.ticked(START + LATE, START);
		assertThat(attention.detectFrom()).isEqualTo(START);
		attention.ticked(START + 2 * LATE + 1, START + LATE);
		assertThat(attention.detectFrom()).isEqualTo(START + 2 * LATE + 1 + INTERVAL / 2);
	}

	@Test
	void whenConsecutiveTicksAreLateShouldDelayDetectionOnlyOnce() {
		LocalHealth attention = new LocalHealth(INTERVAL, false, START);
		long first = START + LATE + 1;
		attention.ticked(first, START);
		long second = first + LATE + 1;
		attention.ticked(second, first);
		assertThat(attention.detectFrom()).isEqualTo(first + INTERVAL / 2);
		long judging = first + INTERVAL / 2;
		attention.ticked(judging, second);
		assertThat(attention.detectFrom()).isEqualTo(judging);
		long next = judging + LATE + 1;
		attention.ticked(next, judging);
		assertThat(attention.detectFrom()).as("others could be judged since").isEqualTo(next + INTERVAL / 2);
		attention.ticked(next + 1, next);
		attention.ticked(next + LATE + 2, next + 1);
		assertThat(attention.detectFrom()).as("one was in time since").isEqualTo(next + LATE + 2 + INTERVAL / 2);
	}

	@Test
	void whenReceiverStallsForTwoIntervalsShouldDelayDetectionDespiteTicks() {
		LocalHealth attention = new LocalHealth(INTERVAL, true, START);
		tickInTime(attention, 2 * INTERVAL);
		assertThat(attention.detectFrom()).isEqualTo(START);
		long deaf = START + 2 * INTERVAL + 1;
		attention.ticked(deaf, deaf);
		assertThat(attention.detectFrom()).isEqualTo(deaf + INTERVAL / 2);
		attention.receiverPolled(deaf + INTERVAL);
		assertThat(attention.detectFrom()).as("time to read what waits").isEqualTo(deaf + INTERVAL + INTERVAL / 2);
		attention.receiverPolled(deaf + INTERVAL + 1);
		attention.ticked(deaf + INTERVAL + 1, deaf + INTERVAL + 1);
		assertThat(attention.detectFrom()).as("it hears").isEqualTo(deaf + INTERVAL + INTERVAL / 2);
	}

	@Test
	void whenLinksAreProbedShouldIgnoreStalledReceiver() {
		LocalHealth attention = new LocalHealth(INTERVAL, false, START);
		tickInTime(attention, 10 * INTERVAL);
		assertThat(attention.detectFrom()).isEqualTo(START);
	}

	@Test
	void whenInterfaceJoinsShouldGrantTwoIntervalsAndNeverShortenGrace() {
		LocalHealth attention = new LocalHealth(INTERVAL, true, START);
		attention.interfaceJoined(START + 5);
		assertThat(attention.detectFrom()).isEqualTo(START + 5 + 2 * INTERVAL);
		attention.ticked(START + LATE + 10, START + 5);
		assertThat(attention.detectFrom()).isEqualTo(START + 5 + 2 * INTERVAL);
	}

	private static void tickInTime(LocalHealth attention, long duration) {
		for (long at = 0; at <= duration; at += INTERVAL / 4) {
			attention.ticked(START + at, START + at);
		}
	}

}
