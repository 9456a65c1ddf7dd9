package io.macula.gossip.distribution.node;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.zip.DeflaterOutputStream;

import io.macula.gossip.distribution.DistributionLimits;
import io.macula.gossip.distribution.frame.ByteBudget;
import io.macula.gossip.distribution.frame.Fragments;
import io.macula.gossip.distribution.frame.Frames;
import io.macula.gossip.distribution.frame.IncomingFrames;
import io.macula.gossip.distribution.handshake.DistributionFlags;
import io.macula.gossip.distribution.handshake.MemoryPeer;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests the memory budget that all links share. Incoming messages must stay within the
 * budget, and their memory must be released.
 */
@Timeout(60)
@Tag("slow")
class LinkMemoryIT {

	private static final int FRAME = 1024 * 1024;

	private static final long BUDGET = 10L * FRAME;

	private static final DistributionLimits LIMITS = new DistributionLimits(FRAME, 100, FRAME, BUDGET, BUDGET, 100, 4,
			64, 1000, 10);

	private static final PidTerm SENDER = new PidTerm(AtomTerm.of("x@127.0.0.1"), 1, 0, 77);

	private final BlockingQueue<Runnable> handlers = new LinkedBlockingQueue<>();

	@Test
	void incompleteFramesOnManyLinksShouldStayWithinTheMemoryBudget() throws Exception {
		List<RawLink> links = new ArrayList<>();
		byte[] frame = Frames.sendToName(SENDER, "nobody", BinaryTerm.of(new byte[FRAME - 100]));
		try (TestNode a = start((options) -> options.limits(LIMITS))) {
			for (int i = 0; i < 17; i++) {
				RawLink link = RawLink.open(a.node().port(), "x" + i + "@127.0.0.1", 77, a.name());
				links.add(link);
				link.output().writeInt(frame.length);
				link.output().write(frame, 0, frame.length - 1);
			}
			ByteBudget incoming = a.node().memory().incoming();
			Awaitility.await("a message is dropped because the memory budget is exhausted")
				.until(() -> a.node().droppedMessages() > 0);
			for (RawLink link : links) {
				assertThat(incoming.held()).isLessThanOrEqualTo(BUDGET);
				link.output().write(frame[frame.length - 1]);
				link.awaitRead();
			}
			assertThat(incoming.held()).isZero();
			assertThat(a.node().links()).hasSize(links.size());
		}
		finally {
			for (RawLink link : links) {
				link.close();
			}
		}
	}

	@Test
	void memoryForAnIncompleteFrameShouldBeReleasedWhenTheLinkCloses() throws Exception {
		try (TestNode a = start((options) -> options.limits(LIMITS))) {
			ByteBudget incoming = a.node().memory().incoming();
			for (int i = 0; i < 30; i++) {
				try (RawLink link = RawLink.open(a.node().port(), "x@127.0.0.1", 77 + i, a.name())) {
					assertThat(a.next()).startsWith("up");
					link.output().writeInt(FRAME);
					link.output().write(new byte[FRAME - 1]);
					Awaitility.await("the node has reserved memory for the partly received message")
						.until(() -> incoming.held() == FRAME);
				}
				assertThat(a.next()).startsWith("down");
				Awaitility.await("all memory for incoming messages is released").until(() -> incoming.held() == 0);
			}
			assertThat(a.node().droppedMessages()).isZero();
		}
	}

	@Test
	void queuedMessagesShouldCountAgainstMemoryBudgetUntilHandled() throws Exception {
		try (TestNode a = start((options) -> options.limits(LIMITS).handlers(this.handlers::add));
				RawLink link = RawLink.open(a.node().port(), "x@127.0.0.1", 77, a.name())) {
			a.node().register("here", (message) -> null);
			ByteBudget incoming = a.node().memory().incoming();
			for (int i = 0; i < 30; i++) {
				link.write(Frames.sendToName(SENDER, "here", BinaryTerm.of(new byte[FRAME / 2])));
			}
			link.awaitRead();
			assertThat(incoming.held()).isBetween(1L, BUDGET);
			assertThat(a.node().droppedMessages())
				.as("some of the 30 messages are dropped because the memory budget is exhausted")
				.isBetween(1L, 20L);
			this.handlers.take().run();
			assertThat(incoming.held()).isZero();
		}
	}

	@Test
	void memoryBudgetShouldCountCompressedMessagesAtTheirUncompressedSize() throws Exception {
		try (TestNode a = start((options) -> options.limits(LIMITS).handlers(this.handlers::add));
				RawLink link = RawLink.open(a.node().port(), "x@127.0.0.1", 77, a.name())) {
			a.node().register("here", (message) -> null);
			ByteBudget incoming = a.node().memory().incoming();
			for (int i = 0; i < 30; i++) {
				link.write(compressed("nobody"));
			}
			link.awaitRead();
			assertThat(a.node().droppedMessages())
				.as("messages to a nonexistent handler use no memory and do not count as dropped")
				.isZero();
			for (int i = 0; i < 30; i++) {
				link.write(compressed("here"));
			}
			link.awaitRead();
			assertThat(incoming.held()).isBetween(FRAME / 2L, BUDGET);
			assertThat(a.node().droppedMessages())
				.as("some of the 30 messages are dropped because the memory budget is exhausted")
				.isBetween(1L, 20L);
			this.handlers.take().run();
			assertThat(incoming.held()).isZero();
		}
	}

	@Test
	void slowlyArrivingFrameShouldBeDroppedWhenOtherLinksNeedItsMemory() throws Exception {
		DistributionLimits two = new DistributionLimits(FRAME, 100, FRAME, 2L * FRAME, BUDGET, 100, 4, 64, 1000, 10);
		byte[] frame = Frames.sendToName(SENDER, "nobody", BinaryTerm.of(new byte[FRAME / 8 * 7]));
		try (TestNode a = start(
				(options) -> options.limits(two).links((links) -> links.setTickTime(Duration.ofSeconds(1))));
				RawLink slowLink = RawLink.open(a.node().port(), "x@127.0.0.1", 77, a.name());
				RawLink other = RawLink.open(a.node().port(), "y@127.0.0.1", 77, a.name())) {
			slowLink.output().writeInt(FRAME);
			slowLink.output().write(frame);
			Awaitility.await("the node has reserved memory for the partly received message")
				.until(() -> a.node().memory().incoming().held() == FRAME);
			other.write(frame);
			AtomicInteger more = new AtomicInteger(FRAME - frame.length);
			Awaitility
				.await("the node drops two frames: one that arrives too slowly, and one for which no memory is free")
				.until(() -> {
					slowLink.output().write(0);
					more.decrementAndGet();
					other.output().writeInt(0);
					return a.node().droppedMessages() == 2;
				});
			other.write(frame);
			other.awaitRead();
			slowLink.output().write(new byte[more.get()]);
			slowLink.awaitRead();
			assertThat(a.node().droppedMessages()).isEqualTo(2);
			assertThat(a.node().links()).hasSize(2);
		}
	}

	@Test
	void slowlyArrivingFragmentsShouldBeDroppedWhenOtherLinksNeedTheirMemory() throws Exception {
		DistributionLimits few = new DistributionLimits(FRAME, 100, FRAME, FRAME / 2 * 3, BUDGET, 100, 4, 64, 1000, 10);
		byte[] fragment = new byte[FRAME / 4];
		byte[] frame = Frames.sendToName(SENDER, "nobody", BinaryTerm.of(new byte[FRAME / 8 * 7]));
		try (TestNode a = start(
				(options) -> options.limits(few).links((links) -> links.setTickTime(Duration.ofSeconds(1))));
				RawLink slowLink = RawLink.open(a.node().port(),
						MemoryPeer.node("x@127.0.0.1", DistributionFlags.ours(true), 77), a.name());
				RawLink other = RawLink.open(a.node().port(), "y@127.0.0.1", 77, a.name())) {
			byte[] header = Fragments.header(1, 2, true);
			slowLink.output().writeInt(header.length + fragment.length);
			slowLink.output().write(header);
			slowLink.output().write(fragment);
			slowLink.output().writeInt(60_000);
			Awaitility.await("the node has reserved memory for the partly received message")
				.until(() -> a.node().memory().incoming().held() >= fragment.length);
			Awaitility.await("the slow fragmented message is dropped and its memory is released").until(() -> {
				slowLink.output().write(0);
				other.write(frame);
				return a.node().memory().incoming().held() == 0;
			});
			assertThat(a.node().links()).hasSize(2);
		}
	}

	@Test
	void bufferOfAnIncompleteFrameShouldBeGarbageCollectedAfterTheLinkCloses() throws Exception {
		AtomicReference<WeakReference<byte[]>> array = new AtomicReference<>();
		InputStream input = new InputStream() {

			private int left = FRAME / 2;

			@Override
			public int read() {
				return -1;
			}

			@Override
			public int read(byte[] bytes, int offset, int length) {
				array.set(new WeakReference<>(bytes));
				int size = Math.min(length, this.left);
				this.left -= size;
				return (size > 0) ? size : -1;
			}

		};
		byte[] length = ByteBuffer.allocate(Integer.BYTES).putInt(FRAME).array();
		ByteBudget memory = new ByteBudget(BUDGET);
		IncomingFrames frames = new IncomingFrames(new SequenceInputStream(new ByteArrayInputStream(length), input),
				FRAME, Duration.ofMinutes(1), memory, (beginning, reason) -> {
				}, true);
		assertThatExceptionOfType(EOFException.class).isThrownBy(() -> frames.next(() -> {
		}, (message, reservation) -> {
		}));
		assertThat(array.get().get()).hasSizeGreaterThan(IncomingFrames.PER_LINK_BYTES);
		frames.close();
		assertThat(memory.held()).isZero();
		Awaitility.await("the closed IncomingFrames lets its frame buffer be garbage collected").until(() -> {
			System.gc();
			return array.get().get() == null;
		});
		Reference.reachabilityFence(frames);
	}

	@Test
	void linkShouldKeepReadingAfterAnOversizedMessage() throws Exception {
		try (TestNode a = start((options) -> options.limits(LIMITS));
				RawLink link = RawLink.open(a.node().port(), "x@127.0.0.1", 77, a.name())) {
			link.write(new byte[FRAME + 1]);
			link.awaitRead();
			assertThat(a.node().droppedMessages()).isOne();
		}
	}

	private static byte[] compressed(String name) throws IOException {
		byte[] control = Frames.sendToName(SENDER, name, Term.of(1));
		ByteArrayOutputStream frame = new ByteArrayOutputStream();
		DataOutputStream output = new DataOutputStream(frame);
		// Copy the frame without its three-byte dummy payload, and append a compressed
		// payload instead
		output.write(control, 0, control.length - 3);
		output.write(new byte[] { (byte) 131, 80 });
		output.writeInt(FRAME / 2 + 5);
		try (DataOutputStream deflated = new DataOutputStream(new DeflaterOutputStream(output))) {
			deflated.write(109);
			deflated.writeInt(FRAME / 2);
			deflated.write(new byte[FRAME / 2]);
		}
		return frame.toByteArray();
	}

	private static TestNode start(Consumer<TestNode.Options> change) throws Exception {
		return TestNode.start(Loopback.freePort(), "a@127.0.0.1", change);
	}

}
