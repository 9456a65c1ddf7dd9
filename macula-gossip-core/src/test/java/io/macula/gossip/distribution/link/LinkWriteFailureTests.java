package io.macula.gossip.distribution.link;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.OwnedThreads;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for write failures in {@link Link}. When a write fails, frames from the remote
 * node may still be waiting to be read. The link must still read and deliver those
 * frames.
 */
class LinkWriteFailureTests {

	private final CompletableFuture<InputStream> arrived = new CompletableFuture<>();

	private final CompletableFuture<String> closed = new CompletableFuture<>();

	private final List<Byte> received = new CopyOnWriteArrayList<>();

	private final Thread writer = new Thread(() -> this.write.run());

	private volatile Runnable write;

	@Test
	void linkShouldStillDeliverIncomingFramesAfterAWriteFails() {
		failAWrite();
		this.arrived.complete(new ByteArrayInputStream(new byte[] { 0, 0, 0, 1, 7, 0, 0, 0, 1, 8 }));
		assertThat(this.closed.join()).contains("the other node closed");
		assertThat(this.received).containsExactly((byte) 7, (byte) 8);
	}

	@Test
	void linkShouldCloseAfterAFailedWriteEvenIfItsInputStaysOpen() {
		failAWrite();
		assertThat(this.closed.join()).contains("Broken pipe");
	}

	private void failAWrite() {
		InputStream input = new InputStream() {

			@Override
			public int read() throws IOException {
				return LinkWriteFailureTests.this.arrived.join().read();
			}

			@Override
			public int read(byte[] bytes, int offset, int length) throws IOException {
				return LinkWriteFailureTests.this.arrived.join().read(bytes, offset, length);
			}

		};
		OutputStream broken = new OutputStream() {

			@Override
			public void write(int value) throws IOException {
				throw new IOException("Broken pipe");
			}

		};
		Link link = SilentLink.create(NodeName.of("a@host"), input, broken,
				() -> this.arrived.complete(InputStream.nullInputStream()), (frame) -> this.received.add(frame.get()),
				(ended, reason) -> this.closed.complete(reason));
		link.start(new OwnedThreads(Thread::new), (task) -> {
			this.write = task;
			this.writer.start();
		});
		link.send(new byte[] { 1 });
		Awaitility.await()
			.pollInterval(Duration.ofMillis(1))
			.until(() -> this.writer.getState() == Thread.State.TIMED_WAITING || this.closed.isDone());
	}

}
