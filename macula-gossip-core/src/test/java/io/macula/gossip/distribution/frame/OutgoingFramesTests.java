package io.macula.gossip.distribution.frame;

import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link OutgoingFrames}, the send queue of a link.
 */
@Timeout(30)
class OutgoingFramesTests {

	private static final int FRAME = OutgoingFrames.FRAME_OVERHEAD_BYTES;

	private static final long LONG_TIMEOUT = TimeUnit.SECONDS.toNanos(20);

	private final ByteBudget memory = new ByteBudget(1000);

	private final ByteBudget control = new ByteBudget(1000);

	private final OutgoingFrames frames = new OutgoingFrames(2, 10, this.memory.account(), this.control.account());

	@Test
	void shouldReturnFramesInFifoOrder() throws Exception {
		OutgoingFrames frames = new OutgoingFrames(2, 100, this.memory.account(), this.control.account());
		assertThat(frames.offer(new byte[] { 1 })).isTrue();
		assertThat(frames.offer(new byte[] { 2 })).isTrue();
		assertThat(frames.poll()).containsExactly(1);
		assertThat(frames.poll()).containsExactly(2);
		assertThat(frames.poll()).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "10, 100000, 100000", "1000, 1000, 100000", "1000, 100000, 2000" })
	void senderThatCanWaitShouldLeaveRoomForOneThatCannot(int maxFrames, int maxBytes, int shared) throws Exception {
		OutgoingFrames frames = new OutgoingFrames(maxFrames, maxBytes, new ByteBudget(shared).account(),
				this.control.account());
		int queued = 0;
		while (frames.offer(new byte[50], 1)) {
			queued++;
		}
		assertThat(queued).isGreaterThan(3);
		assertThat(frames.offer(new byte[100])).isTrue();
	}

	@Test
	void otherTrafficShouldNotKeepASenderThatCanWaitFromFreeRoom() throws Exception {
		OutgoingFrames frames = new OutgoingFrames(10, 1000, new ByteBudget(2000).account(), this.control.account());
		assertThat(frames.offer(new byte[600])).isTrue();
		assertThat(frames.offer(new byte[300], 1)).isTrue();
	}

	@Test
	void whenFrameLimitIsReachedShouldRefuseFrame() throws Exception {
		OutgoingFrames frames = new OutgoingFrames(2, 200, this.memory.account(), this.control.account());
		assertThat(frames.offer(new byte[1])).isTrue();
		assertThat(frames.offer(new byte[1])).isTrue();
		assertThat(frames.offer(new byte[1])).isFalse();
		frames.poll();
		assertThat(frames.offer(new byte[1])).isTrue();
	}

	@Test
	void whenByteLimitIsExceededShouldRefuseFrame() throws Exception {
		assertThat(this.frames.offer(new byte[11])).isFalse();
		assertThat(this.frames.offer(new byte[10])).isTrue();
		assertThat(this.frames.offer(new byte[1])).isFalse();
		byte[] taken = this.frames.poll();
		assertThat(this.frames.offer(new byte[1]))
			.as("a frame taken from the queue still counts against the byte limit until it is written")
			.isFalse();
		this.frames.written(taken);
		assertThat(this.frames.offer(new byte[10])).isTrue();
	}

	@Test
	void shouldReturnHigherPriorityFramesFirst() throws Exception {
		OutgoingFrames frames = new OutgoingFrames(2, 200, this.memory.account(), this.control.account());
		frames.offer(new byte[] { 1 });
		frames.offerState("a", new byte[] { 2 });
		frames.offerControl(new byte[] { 3 });
		frames.offerControl(new byte[] { 4 });
		assertThat(frames.poll()).containsExactly(3);
		assertThat(frames.poll()).containsExactly(4);
		assertThat(frames.poll()).containsExactly(2);
		assertThat(frames.poll()).containsExactly(1);
	}

	@Test
	void whenDataQueueIsFullShouldAcceptControlFramesUpToTheirLimit() {
		OutgoingFrames frames = new OutgoingFrames(2, 800, this.memory.account(), this.control.account());
		assertThat(frames.offer(new byte[800])).isTrue();
		assertThat(frames.offerControl(new byte[(800 + FRAME) / 8 - FRAME])).isTrue();
		assertThat(frames.offerControl(new byte[0])).isFalse();
	}

	@Test
	void fullQueueShouldStillAcceptALimitedNumberOfReplies() throws Exception {
		OutgoingFrames frames = new OutgoingFrames(8, 768, this.memory.account(), this.control.account());
		for (byte i = 0; i < 8; i++) {
			assertThat(frames.offer(new byte[] { i })).isTrue();
		}
		assertThat(frames.offerReply(new byte[] { 8 })).isTrue();
		assertThat(frames.offerReply(new byte[] { 9 })).as("a full queue accepts only one extra reply").isFalse();
		assertThat(frames.offer(new byte[1])).isFalse();
		for (byte i = 0; i < 9; i++) {
			assertThat(frames.poll()).containsExactly(i);
		}
	}

	@Test
	void whenReplyLimitIsReachedShouldStillAcceptControlFrames() {
		OutgoingFrames frames = new OutgoingFrames(8, 768, new ByteBudget(5000).account(), this.control.account());
		assertThat(frames.offer(new byte[768])).isTrue();
		assertThat(frames.offerReply(new byte[50 - FRAME + 1])).isFalse();
		assertThat(frames.offerReply(new byte[50 - FRAME])).isTrue();
		assertThat(frames.offerControl(new byte[50 - FRAME])).isTrue();
		assertThat(frames.offerControl(new byte[0])).isFalse();
	}

	/**
	 * A state frame carries the current version of a named value, such as a node's
	 * metadata. The receiver needs only the latest version, so an older frame that is
	 * still queued can be dropped.
	 */
	@Test
	void newStateFrameShouldReplaceAQueuedFrameWithTheSameName() throws Exception {
		for (int i = 0; i < 100; i++) {
			assertThat(this.frames.offerState("a", new byte[10])).isTrue();
		}
		this.frames.offerState("a", new byte[] { 1 });
		this.frames.offerState("b", new byte[] { 2 });
		this.frames.written(this.frames.poll());
		this.frames.written(this.frames.poll());
		assertThat(this.frames.poll()).isNull();
		assertThat(this.frames.offer(new byte[10]))
			.as("a state update no longer counts towards the byte limit once a newer update replaces it")
			.isTrue();
	}

	@Test
	void blockedSenderShouldProceedOnceTheQueueHasSpace() throws Exception {
		assertThat(this.frames.offer(new byte[10])).isTrue();
		assertThat(this.frames.offer(new byte[10], 1)).isFalse();
		byte[] taken = this.frames.poll();
		BlockedCall offer = BlockedCall.start(() -> this.frames.offer(new byte[10], LONG_TIMEOUT));
		this.frames.written(taken);
		assertThat(offer.result()).isTrue();
	}

	@Test
	void whenClosedShouldWakeWaitingSender() throws Exception {
		this.frames.offer(new byte[10]);
		BlockedCall offer = BlockedCall.start(() -> this.frames.offer(new byte[10], LONG_TIMEOUT));
		this.frames.close();
		assertThat(offer.result()).isFalse();
	}

	@Test
	void whenClosedShouldDropQueuedFramesAndRefuseNewOnes() throws Exception {
		this.frames.offer(new byte[1]);
		this.frames.close();
		assertThat(this.frames.offer(new byte[1])).isFalse();
		assertThat(this.frames.offer(new byte[1], LONG_TIMEOUT)).isFalse();
		assertThat(this.frames.offerControl(new byte[1])).isFalse();
		assertThat(this.frames.offerState("a", new byte[1])).isFalse();
		assertThat(this.frames.poll()).isNull();
	}

	@Test
	void whenSharedMemoryBudgetIsExhaustedShouldRefuseOnlyDataFrames() throws Exception {
		ByteBudget memory = new ByteBudget(30 + 3 * FRAME);
		OutgoingFrames one = new OutgoingFrames(10, 100, memory.account(), this.control.account());
		OutgoingFrames other = new OutgoingFrames(10, 100, memory.account(), this.control.account());
		assertThat(one.offer(new byte[10])).isTrue();
		assertThat(one.isFullFor(new byte[11])).isTrue();
		assertThat(one.offer(new byte[11])).as("a single link cannot use up the memory budget that all links share")
			.isFalse();
		assertThat(other.offer(new byte[20 + FRAME]))
			.as("a second link can use the rest of the memory budget that all links share")
			.isTrue();
		assertThat(other.offer(new byte[1])).isFalse();
		assertThat(one.offer(new byte[1], 1)).isFalse();
		assertThat(one.offerControl(new byte[20])).isTrue();
		assertThat(one.offerState("a", new byte[20])).isTrue();
		assertThat(memory.held()).as("only data frames count against the shared data budget").isEqualTo(30 + 3 * FRAME);
		for (int frame = 0; frame < 3; frame++) {
			one.written(one.poll());
		}
		assertThat(memory.held()).isEqualTo(20 + 2 * FRAME);
		other.close();
		assertThat(memory.held()).isZero();
	}

	@Test
	void blockedSenderShouldProceedOnceAnotherLinkReleasesSharedMemory() throws Exception {
		ByteBudget memory = new ByteBudget(10 + FRAME);
		OutgoingFrames one = new OutgoingFrames(10, 100, memory.account(), this.control.account());
		OutgoingFrames other = new OutgoingFrames(10, 100, memory.account(), this.control.account());
		assertThat(one.offer(new byte[10])).isTrue();
		BlockedCall offer = BlockedCall.start(() -> other.offer(new byte[10], LONG_TIMEOUT));
		one.close();
		assertThat(offer.result()).isTrue();
		OutgoingFrames third = new OutgoingFrames(10, 100, memory.account(), this.control.account());
		BlockedCall abandoned = BlockedCall.start(() -> third.offer(new byte[10], LONG_TIMEOUT));
		third.close();
		assertThat(abandoned.result()).as("a blocked offer() returns false when its queue is closed").isFalse();
		other.close();
		assertThat(memory.held()).isZero();
	}

	@Test
	void emptyControlFramesShouldStillCountAgainstTheByteLimit() {
		OutgoingFrames frames = new OutgoingFrames(2, 1000, this.memory.account(), this.control.account());
		assertThat(fillWithControl(frames, new byte[0])).isBetween(20, 1200 / 32);
	}

	@Test
	void shouldLimitTheTotalMemoryForControlFramesAcrossAllLinks() throws Exception {
		int links = 100;
		ByteBudget control = new ByteBudget(1024 * 1024);
		long held = 0;
		OutgoingFrames last = this.frames;
		for (int i = 0; i < links; i++) {
			last = new OutgoingFrames(10, 64 * 1024 * 1024, this.memory.account(), control.account());
			int accepted = fillWithControl(last, new byte[1024 - FRAME]);
			assertThat(accepted)
				.as("every link can queue 16 KiB of control frames, even if the shared memory budget is used up")
				.isGreaterThanOrEqualTo(16);
			held += 1024L * accepted;
		}
		assertThat(held).isBetween(1024 * 1000L + links * 16 * 1024L, 1024 * 1024L + links * 16 * 1024L);
		assertThat(this.memory.held()).as("control frames do not count against the memory budget for data frames")
			.isZero();
		for (int i = 0; i < 16; i++) {
			last.written(last.poll());
		}
		assertThat(fillWithControl(last, new byte[1024 - FRAME]))
			.as("after its control frames are written, the link can queue another 16 KiB")
			.isEqualTo(16);
	}

	@Test
	void whenLinkQuotaIsExhaustedShouldUseSharedMemoryForControlFrames() throws Exception {
		ByteBudget control = new ByteBudget(2 * 1024 * 1024);
		OutgoingFrames one = new OutgoingFrames(10, 64 * 1024 * 1024, this.memory.account(), control.account());
		int accepted = fillWithControl(one, new byte[1024 - FRAME]);
		assertThat(accepted).as("one link's control frames can use 16 KiB plus half of the budget that all links share")
			.isEqualTo(1024 + 16);
		assertThat(control.held()).isEqualTo(1024 * 1024);
		byte[] taken = one.poll();
		one.close();
		assertThat(control.held()).isZero();
		one.written(taken);
		assertThat(control.held()).isZero();
	}

	/**
	 * Offer control frames until the queue refuses a frame, and return the number of
	 * accepted frames.
	 */
	private static int fillWithControl(OutgoingFrames frames, byte[] frame) {
		int added = 0;
		while (added < 100_000 && frames.offerControl(frame)) {
			added++;
		}
		return added;
	}

}
