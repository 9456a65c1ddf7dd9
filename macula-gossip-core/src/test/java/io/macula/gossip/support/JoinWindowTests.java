package io.macula.gossip.support;

import java.time.Duration;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link JoinWindow}, the period after start-up in which a node may not have
 * found the other nodes yet. The announcement interval is one second.
 */
class JoinWindowTests {

	@Test
	void joinWindowShouldCloseAfterTwoIntervalsIfNoNodeIsConnecting() {
		assertThat(closesAt(0, 0)).isEqualTo(2);
	}

	@Test
	void connectingNodesShouldKeepTheJoinWindowOpenForAtMostEightIntervals() {
		assertThat(closesAt(0, 5)).isEqualTo(5);
		assertThat(closesAt(0, 100)).isEqualTo(8);
	}

	@Test
	void lateResponseFromAPeerShouldKeepTheJoinWindowOpenForTwoMoreIntervals() {
		assertThat(closesAt(31, 0)).isEqualTo(32);
	}

	@Test
	void joinWindowShouldTimeOutIfPeersNeverRespond() {
		assertThat(closesAt(1000, 0)).isEqualTo(61);
	}

	private static int closesAt(int awaitingUntil, int connectingUntil) {
		int[] now = { 0 };
		JoinWindow window = new JoinWindow(Duration.ofSeconds(1), Duration.ofMinutes(1), () -> now[0] < awaitingUntil,
				() -> now[0] < connectingUntil, 0);
		return IntStream.range(0, 1000).dropWhile((second) -> {
			now[0] = second;
			return window.isOpen(Duration.ofSeconds(second).toNanos());
		}).findFirst().orElseThrow();
	}

}
