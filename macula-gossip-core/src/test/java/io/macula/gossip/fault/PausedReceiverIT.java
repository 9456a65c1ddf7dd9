package io.macula.gossip.fault;

import java.time.Duration;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeName;
import io.macula.gossip.fixture.JvmPeer;
import io.macula.gossip.fixture.PeerProgram;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Unix;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for sending messages to a node whose process is paused. If {@code send} accepts a
 * message, that message must either arrive or be counted as dropped. The link must stay
 * open.
 */
@Tag("slow")
@Tag("alone")
@Timeout(90)
@Requires(Unix.class)
class PausedReceiverIT {

	private static final NodeName SENDER = NodeName.of("sender@127.0.0.1");

	private static final NodeName RECEIVER = NodeName.of("receiver@127.0.0.1");

	/**
	 * How long the receiver's process is paused. The pause is too short to make the
	 * sender check whether the receiver is still alive.
	 */
	private static final Duration PAUSE = Duration.ofMillis(1500);

	/**
	 * Maximum number of messages that can be queued for a handler.
	 */
	private static final int MAILBOX = 1000;

	private static final byte[] MESSAGE = new byte[200];

	private final TestCluster cluster = new TestCluster();

	private final TestCluster.Recorder recorder = new TestCluster.Recorder();

	private final JvmPeer receiver = JvmPeer.onLoopback(RECEIVER.value(), this.cluster.port(), this.cluster.epmdPort());

	private final GossipClusterService sender = this.cluster.linkedNode(SENDER.value(),
			(builder) -> builder.interval(Duration.ofMillis(1500)).listener(this.recorder));

	@BeforeEach
	void link() {
		this.sender.start();
		Awaitility.await()
			.atMost(Duration.ofSeconds(20))
			.until(() -> this.sender.getConnected().contains(RECEIVER)
					&& !this.receiver.seen(SENDER.value()).isEmpty());
	}

	@AfterEach
	void close() {
		this.receiver.signal("CONT");
		this.receiver.close();
		this.cluster.close();
	}

	@Test
	void pausedNodeShouldLoseNoMessagesWhileItsMailboxHasRoom() {
		int sent = send(MAILBOX / 4);
		long begun = pauseReceiver();
		sent += send(MAILBOX / 4);
		awaitPause(begun);
		sent += send(MAILBOX / 4);
		this.receiver.signal("CONT");
		sent += send(MAILBOX / 4);
		assertThat(sent).isEqualTo(MAILBOX);
		assertArrived(sent);
		assertThat(count("DROPPED")).isZero();
	}

	/**
	 * The receiver drops the messages that do not fit in its mailbox, and counts them.
	 */
	@Test
	void everyMessageShouldArriveOrBeCountedAsDroppedWhenBuffersOverflow() throws Exception {
		long begun = pauseReceiver();
		int sent = 0;
		boolean refused = false;
		while (!isOver(begun)) {
			boolean accepted = this.sender.getMessenger()
				.send(RECEIVER, PeerProgram.LOAD, MESSAGE, Duration.ofMillis(100));
			sent += accepted ? 1 : 0;
			refused |= !accepted;
		}
		assertThat(refused).as("a send was refused because the buffers were full").isTrue();
		this.receiver.signal("CONT");
		assertArrived(sent);
	}

	private int send(int messages) {
		int sent = 0;
		for (int i = 0; i < messages; i++) {
			sent += this.sender.getMessenger().send(RECEIVER, PeerProgram.LOAD, MESSAGE) ? 1 : 0;
		}
		return sent;
	}

	private long pauseReceiver() {
		this.receiver.signal("STOP");
		return System.nanoTime();
	}

	private static void awaitPause(long begun) {
		Awaitility.await().until(() -> isOver(begun));
	}

	private static boolean isOver(long begun) {
		return System.nanoTime() - begun >= PAUSE.toNanos();
	}

	private void assertArrived(int sent) {
		Awaitility.await()
			.atMost(Duration.ofSeconds(20))
			.untilAsserted(() -> assertThat(count("LOAD") + count("DROPPED")).isEqualTo(sent));
		assertThat(this.recorder.events).noneMatch((event) -> event.contains("Down"));
		assertThat(this.receiver.seen(SENDER.value())).containsExactly("up " + SENDER);
	}

	private long count(String what) {
		return this.receiver.count(GossipClusterService.DEFAULT_CLUSTER, what);
	}

}
