package io.macula.gossip.distribution.frame;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link IdleTimeoutInput}.
 */
class IdleTimeoutInputTests {

	private final AtomicInteger onDataCalls = new AtomicInteger();

	private final AtomicInteger afterReadCalls = new AtomicInteger();

	@Test
	void whenReadTimesOutFourTimesInARowShouldThrow() {
		Timeouts timeouts = new Timeouts(4);
		assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(input(timeouts)::read);
	}

	@Test
	void whenReadTimesOutThreeTimesInARowShouldKeepReading() throws Exception {
		Timeouts timeouts = new Timeouts(3);
		IdleTimeoutInput input = input(timeouts);
		assertThat(input.read()).isEqualTo(7);
		timeouts.left = 3;
		assertThat(input.readNBytes(2)).containsExactly(7, 7);
	}

	@Test
	void inputShouldRunItsCallbackAfterEveryReadIncludingTimeouts() throws Exception {
		assertThat(input(new Timeouts(3)).read()).isEqualTo(7);
		assertThat(this.onDataCalls).hasValue(1);
		assertThat(this.afterReadCalls).hasValue(4);
	}

	@Test
	void skipShouldHandleTimeoutsInTheSameWayAsRead() throws Exception {
		Timeouts timeouts = new Timeouts(3);
		IdleTimeoutInput input = input(timeouts);
		input.skipNBytes(20_000);
		assertThat(this.onDataCalls).hasValue(3);
		assertThat(this.afterReadCalls).hasValue(6);
		timeouts.left = 4;
		assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(() -> input.skipNBytes(1));
		assertThatExceptionOfType(EOFException.class)
			.isThrownBy(() -> input(InputStream.nullInputStream()).skipNBytes(1));
	}

	private IdleTimeoutInput input(InputStream input) {
		return new IdleTimeoutInput(input, this.onDataCalls::incrementAndGet, this.afterReadCalls::incrementAndGet);
	}

	/**
	 * An input stream that times out a given number of times and then returns data.
	 */
	private static final class Timeouts extends InputStream {

		private int left;

		private Timeouts(int left) {
			this.left = left;
		}

		@Override
		public int read() throws IOException {
			if (this.left-- > 0) {
				throw new SocketTimeoutException();
			}
			return 7;
		}

	}

}
