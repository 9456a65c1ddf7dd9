package io.macula.gossip.distribution.frame;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ProgressTrackingOutput}.
 */
@Timeout(30)
class ProgressTrackingOutputTests {

	private final AtomicInteger progressCalls = new AtomicInteger();

	@Test
	void shouldSplitLargeWriteIntoChunks() throws Exception {
		List<Integer> sizes = new ArrayList<>();
		ByteArrayOutputStream all = new ByteArrayOutputStream() {

			@Override
			public synchronized void write(byte[] bytes, int offset, int length) {
				sizes.add(length);
				super.write(bytes, offset, length);
			}

		};
		ProgressTrackingOutput output = new ProgressTrackingOutput(all, 0, this.progressCalls::incrementAndGet);
		byte[] bytes = new byte[2 * ProgressTrackingOutput.CHUNK_BYTES + 3];
		bytes[ProgressTrackingOutput.CHUNK_BYTES] = 1;
		output.write(bytes, 1, bytes.length - 1);
		output.write(7);
		assertThat(sizes).containsExactly(ProgressTrackingOutput.CHUNK_BYTES, ProgressTrackingOutput.CHUNK_BYTES, 2, 1);
		assertThat(all.toByteArray()).hasSize(bytes.length).endsWith(0, 0, 7);
		assertThat(all.toByteArray()[ProgressTrackingOutput.CHUNK_BYTES - 1]).isEqualTo((byte) 1);
	}

	@Test
	void stallCountShouldIncreaseWhileTheSameWriteStaysBlocked() throws Exception {
		Semaphore writePermits = new Semaphore(0);
		AtomicInteger startedWrites = new AtomicInteger();
		ProgressTrackingOutput output = new ProgressTrackingOutput(new OutputStream() {

			@Override
			public void write(int value) {
				startedWrites.incrementAndGet();
				writePermits.acquireUninterruptibly();
			}

			@Override
			public void write(byte[] bytes, int offset, int length) throws IOException {
				write(0);
			}

		}, 0, this.progressCalls::incrementAndGet);
		assertThat(output.stalls()).isZero();
		Thread writer = new Thread(() -> {
			try {
				output.write(new byte[2 * ProgressTrackingOutput.CHUNK_BYTES]);
			}
			catch (IOException ex) {
				throw new IllegalStateException(ex);
			}
		});
		writer.start();
		Awaitility.await("the write of the first chunk blocks").until(() -> startedWrites.get() == 1);
		assertThat(output.stalls()).as("a write that has only just begun does not count as stalled").isZero();
		assertThat(output.stalls()).isOne();
		assertThat(output.stalls()).isEqualTo(2);
		assertThat(this.progressCalls).hasValue(0);
		writePermits.release();
		Awaitility.await("the write of the second chunk blocks").until(() -> startedWrites.get() == 2);
		assertThat(output.stalls()).isZero();
		writePermits.release();
		writer.join();
		assertThat(output.stalls()).isZero();
		assertThat(output.stalls()).isZero();
	}

	/**
	 * When a blocked write completes, the remote node must have read some data, so the
	 * stream must call its progress callback. The stream must not do so after a single
	 * write that was only slightly slow. That write may just have waited for a CPU.
	 */
	@Test
	void outputShouldReportProgressWhenABlockedWriteCompletes() throws Exception {
		AtomicInteger millis = new AtomicInteger(10);
		ProgressTrackingOutput output = new ProgressTrackingOutput(new OutputStream() {

			@Override
			public void write(int value) {
				long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis.get());
				while (System.nanoTime() - until < 0) {
					LockSupport.parkNanos(until - System.nanoTime());
				}
			}

			@Override
			public void write(byte[] bytes, int offset, int length) throws IOException {
				write(0);
			}

		}, 0, this.progressCalls::incrementAndGet);
		byte[] chunk = new byte[ProgressTrackingOutput.CHUNK_BYTES];
		output.write(chunk);
		assertThat(this.progressCalls).hasValue(0);
		output.write(new byte[1]);
		output.write(chunk);
		assertThat(this.progressCalls).hasValue(1);
		millis.set(1000);
		output.write(new byte[1]);
		millis.set(10);
		output.write(chunk);
		assertThat(this.progressCalls).hasValue(1);
		millis.set(1100);
		output.write(chunk);
		assertThat(this.progressCalls).hasValue(2);
	}

}
