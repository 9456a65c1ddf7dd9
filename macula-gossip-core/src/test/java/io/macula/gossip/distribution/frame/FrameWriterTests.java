package io.macula.gossip.distribution.frame;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.MonitorInfo;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link FrameWriter}.
 */
class FrameWriterTests {

	private static final ByteBudget MEMORY = new ByteBudget(100_000_000);

	private final OutgoingFrames frames = new OutgoingFrames(100, 10_000_000, MEMORY.account(), MEMORY.account());

	private final Packets packets = new Packets();

	@Test
	void whenWritingToNetworkShouldHoldNoSynchronizedLock() throws Exception {
		for (boolean fragments : new boolean[] { true, false }) {
			this.frames.offerControl(new byte[10]);
			this.frames.offer(new byte[100]);
			this.frames.offer(new byte[10_000]);
			this.frames.offer(new byte[1_000_000]);
			write(fragments);
		}
		assertThat(this.packets.sizes).hasSizeGreaterThan(10);
		assertThat(this.packets.monitors).isEmpty();
	}

	@Test
	void shouldBatchSmallFramesButWriteALargeFrameSeparately() throws Exception {
		this.frames.offer(filled(100));
		this.frames.offer(filled(200));
		this.frames.offer(filled(64 * 1024 + 100));
		this.frames.offer(filled(300));
		write(true);
		assertThat(this.packets.sizes).containsExactly(308, 4 + 64 * 1024 + 100, 304);
		assertThat(this.packets.frames()).containsExactly(100, 200, 64 * 1024 + 100, 300);
	}

	@Test
	void whenFrameIsFragmentedShouldWriteOnePacketPerFragment() throws Exception {
		this.frames.offer(filled(3 * Fragments.BYTES));
		write(true);
		assertThat(this.packets.sizes).containsExactly(4 + 19 + Fragments.BYTES, 4 + 18 + Fragments.BYTES,
				4 + 18 + Fragments.BYTES);
	}

	@Test
	void writerShouldNotSplitALargeFrameWhenTheRemoteNodeDoesNotSupportFragments() throws Exception {
		this.frames.offer(filled(1_000_000));
		write(false);
		assertThat(this.packets.frames()).containsExactly(1_000_000);
	}

	@Test
	void whenTheLinkIsIdleShouldWriteOneKeepAliveOnTheCallersThread() throws Exception {
		FrameWriter writer = new FrameWriter(this.frames, this.packets, 0, true);
		for (int i = 0; i < 1000; i++) {
			writer.replyToTick();
		}
		assertThat(this.packets.frames()).containsExactly(0);
		assertThat(writer.claim()).isFalse();
	}

	@Test
	void whenMuchWasWrittenSinceTheLastKeepAliveShouldQueueTheNext() throws Exception {
		FrameWriter writer = new FrameWriter(this.frames, this.packets, 0, true);
		this.frames.offer(filled(10_000));
		writer.run(() -> true);
		writer.tickIfDue();
		writer.tickIfDue();
		assertThat(this.packets.frames()).containsExactly(10_000);
		writer.run(() -> true);
		assertThat(this.packets.frames()).containsExactly(10_000, 0);
	}

	@Test
	void whenDataIsQueuedShouldSendNoKeepAlive() throws Exception {
		this.frames.offer(filled(1));
		new FrameWriter(this.frames, this.packets, 0, true).replyToTick();
		write(true);
		assertThat(this.packets.frames()).containsExactly(1);
	}

	@Test
	void claimShouldSucceedOnlyWhenFramesAreQueuedAndTheWriterIsUnclaimed() throws Exception {
		FrameWriter writer = new FrameWriter(this.frames, this.packets, 0, true);
		for (int size = 1; size <= 2; size++) {
			assertThat(writer.claim()).as("claim() returns false while there are no frames to write").isFalse();
			this.frames.offer(filled(size));
			assertThat(writer.claim()).isTrue();
			assertThat(writer.claim())
				.as("a second claim() returns false, so that only one thread writes the queued frames")
				.isFalse();
			writer.run(() -> true);
		}
		assertThat(this.packets.frames()).containsExactly(1, 2);
	}

	private static byte[] filled(int size) {
		byte[] bytes = new byte[size];
		Arrays.fill(bytes, (byte) 7);
		return bytes;
	}

	/**
	 * Write the queued frames on a new thread. {@link Packets} records every lock that
	 * the writing thread holds. A new thread starts without locks, so only the locks
	 * taken by the code under test are recorded.
	 */
	private void write(boolean fragments) throws Exception {
		FutureTask<Void> task = new FutureTask<>(() -> {
			new FrameWriter(this.frames, this.packets, 0, fragments).run(() -> true);
			return null;
		});
		new Thread(task).start();
		task.get();
	}

	/**
	 * An output stream that records each write as one packet. It also records which
	 * {@code synchronized} locks the writing thread holds.
	 */
	private static final class Packets extends OutputStream {

		private final List<Integer> sizes = new ArrayList<>();

		private final List<MonitorInfo> monitors = new ArrayList<>();

		private final ByteArrayOutputStream all = new ByteArrayOutputStream();

		@Override
		public void write(int value) {
			write(new byte[] { (byte) value }, 0, 1);
		}

		@Override
		public void write(byte[] bytes, int offset, int length) {
			this.sizes.add(length);
			this.all.write(bytes, offset, length);
			long self = Thread.currentThread().getId();
			this.monitors
				.addAll(List.of(ManagementFactory.getThreadMXBean().getThreadInfo(new long[] { self }, true, false)[0]
					.getLockedMonitors()));
		}

		private List<Integer> frames() throws IOException {
			DataInputStream input = new DataInputStream(new ByteArrayInputStream(this.all.toByteArray()));
			List<Integer> frames = new ArrayList<>();
			while (input.available() > 0) {
				byte[] frame = new byte[input.readInt()];
				input.readFully(frame);
				assertThat(frame).doesNotContain(0);
				frames.add(frame.length);
			}
			return frames;
		}

	}

}
