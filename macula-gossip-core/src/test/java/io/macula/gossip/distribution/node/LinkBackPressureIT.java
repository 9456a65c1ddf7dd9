package io.macula.gossip.distribution.node;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.macula.gossip.MessageTooLargeException;
import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.DistributionLimits;
import io.macula.gossip.distribution.Message;
import io.macula.gossip.distribution.frame.ControlMessage;
import io.macula.gossip.distribution.frame.Frames;
import io.macula.gossip.distribution.frame.GenCall;
import io.macula.gossip.distribution.frame.Operation;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.ReferenceTerm;
import io.macula.gossip.etf.TermDecoder;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests the limits and priorities of a link's send queue. Also tests that a liveness
 * probe succeeds when the remote node sends or reads any data.
 */
@Timeout(60)
class LinkBackPressureIT {

	private static final String NAME = "x@127.0.0.1";

	private static final DistributionLimits LIMITS = new DistributionLimits(1024 * 1024, 100, 1024 * 1024, 1024 * 1024,
			8 * 1024 * 1024, 10, 4, 16, 10, 10);

	@Test
	void sendShouldBeRefusedWhileTheRemoteNodeIsNotReading() throws Exception {
		try (TestNode a = start((options) -> options.limits(LIMITS)); RawLink link = open(a)) {
			assertThat(a.next()).startsWith("up");
			NodeName peer = NodeName.of(NAME);
			BinaryTerm message = BinaryTerm.of(new byte[100_000]);
			int sent = fill(a, message);
			assertThat(a.node().send(peer, "anyone", message)).isFalse();
			assertThat(a.node().call(peer, "anyone", message, Duration.ofSeconds(10)))
				.failsWithin(Duration.ofSeconds(5))
				.withThrowableThat()
				.withMessageContaining("send queue");
			for (int i = 0; i < 5000; i++) {
				assertThat(a.node().call(peer, "anyone", message, Duration.ofSeconds(10)))
					.failsWithin(Duration.ofSeconds(5));
			}
			assertThat(a.events().isEmpty()).as("the link stays up").isTrue();
			link.input().skipNBytes(sent * 50_000L);
			assertThat(a.node().send(peer, "anyone", (typed) -> message, Duration.ofSeconds(10))).isTrue();
		}
	}

	@Test
	void linkShouldCloseWhenTheRemoteNodeKeepsSendingButNeverReads() throws Exception {
		try (TestNode a = start((options) -> options.links((links) -> links.setTickTime(Duration.ofMillis(400))));
				RawLink link = open(a)) {
			assertThat(a.next()).startsWith("up");
			BinaryTerm message = BinaryTerm.of(new byte[1_000_000]);
			while (a.node().send(NodeName.of(NAME), "anyone", message)) {
				link.output().writeInt(0);
			}
			Awaitility.await("the node closes the link to the remote node that does not read").until(() -> {
				try {
					link.output().writeInt(0);
				}
				catch (IOException ex) {
					// The node has already closed the connection
				}
				return !a.events().isEmpty();
			});
			assertThat(a.next()).startsWith("down x@127.0.0.1: ").contains("read no data for 400 ms");
		}
	}

	@Test
	void linkShouldCloseWhenRepliesToAStalledCallerFillTheSendQueue() throws Exception {
		try (TestNode a = start((options) -> options.limits(LIMITS)); RawLink link = open(a)) {
			assertThat(a.next()).startsWith("up");
			assertThatIOException().isThrownBy(() -> sendRequestsWithoutReading(link));
			assertThat(a.next()).startsWith("down x@127.0.0.1: ").contains("send queue is full");
		}
	}

	@Test
	void linkShouldCloseWhenUnreadRepliesExhaustTheMemoryBudget() throws Exception {
		DistributionLimits wide = new DistributionLimits(1024 * 1024, 100, 1024 * 1024 * 1024, 1024 * 1024, 256 * 1024,
				10, 4, 16, 10, 10);
		try (TestNode a = start((options) -> options.limits(wide)); RawLink link = open(a)) {
			assertThat(a.next()).startsWith("up");
			assertThatIOException().isThrownBy(() -> sendRequestsWithoutReading(link));
			assertThat(a.next()).startsWith("down x@127.0.0.1: ").contains("send queue is full");
			assertThat(a.node().memory().control().held()).isZero();
		}
	}

	@Test
	void oversizedMessageShouldBeRefusedWithoutClosingTheLink() throws Exception {
		try (TestNode a = start((options) -> options.limits(LIMITS)); RawLink link = open(a)) {
			assertThat(a.next()).startsWith("up");
			NodeName peer = NodeName.of(NAME);
			BinaryTerm message = BinaryTerm.of(new byte[1024 * 1024]);
			assertThatExceptionOfType(MessageTooLargeException.class)
				.isThrownBy(() -> a.node().send(peer, "anyone", message))
				.withMessageMatching(".*x@127\\.0\\.0\\.1 .*10486\\d\\d bytes.* limit of 1048576\\D.*")
				.satisfies((ex) -> assertThat(ex.getSize()).isGreaterThan(ex.getLimit()))
				.satisfies((ex) -> assertThat(ex.getLimit()).isEqualTo(1024 * 1024));
			assertThatExceptionOfType(MessageTooLargeException.class)
				.isThrownBy(() -> a.node().send(peer, "anyone", (typed) -> message, Duration.ofSeconds(10)));
			assertThatExceptionOfType(MessageTooLargeException.class)
				.isThrownBy(() -> a.node().call(peer, "anyone", message, Duration.ofSeconds(10)));
			link.awaitRead();
			assertThat(a.events().isEmpty()).as("the link stays up").isTrue();
		}
	}

	@Test
	void controlFramesShouldOvertakeQueuedDataFrames() throws Exception {
		try (TestNode a = start((options) -> {
		}); RawLink link = open(a)) {
			assertThat(a.next()).startsWith("up");
			NodeName peer = NodeName.of(NAME);
			BinaryTerm message = BinaryTerm.of(new byte[1_000_000]);
			int sent = fill(a, message);
			a.node().sendState(peer, "anyone", AtomTerm.of("old"));
			a.node().sendState(peer, "anyone", AtomTerm.of("new"));
			assertThat(a.node().probe(peer)).isTrue();
			List<Integer> small = new ArrayList<>();
			DataInputStream input = link.input();
			for (int i = 0; small.size() < 2; i++) {
				int length = input.readInt();
				input.skipNBytes(length);
				if (length < 1000) {
					small.add(i);
				}
			}
			assertThat(small).as("the two high-priority frames are sent with no data frame between them")
				.containsExactly(small.get(0), small.get(0) + 1);
			assertThat(small.get(0)).isLessThan(sent - 10);
		}
	}

	@Test
	void exitSignalShouldNotOvertakeAQueuedResponse() throws Exception {
		try (TestNode a = start((options) -> {
		}); RawLink link = open(a)) {
			assertThat(a.next()).startsWith("up");
			CountDownLatch answered = new CountDownLatch(1);
			a.node().register("here", (message) -> {
				if (message.kind() == Message.Kind.PLAIN) {
					answered.countDown();
				}
				return message.body();
			});
			fill(a, BinaryTerm.of(new byte[1_000_000]));
			PidTerm pid = new PidTerm(AtomTerm.of(NAME), 1, 0, 77);
			ReferenceTerm reference = new ReferenceTerm(pid.node(), 77, List.of(1L));
			link.write(Frames.monitor(pid, AtomTerm.of("here"), reference));
			link.write(Frames.sendToName(pid, "here",
					GenCall.message(pid, reference, BinaryTerm.of(new byte[1_500_000]))));
			link.write(Frames.sendToName(pid, "here", AtomTerm.of("behind it")));
			assertThat(answered.await(15, TimeUnit.SECONDS)).isTrue();
			a.node().unregister("here");
			ControlMessage answer = link.read();
			while (answer.operation() == Operation.REG_SEND) {
				answer = link.read();
			}
			assertThat(answer.operation()).isIn(Operation.SEND, Operation.SEND_SENDER);
			assertThat(answer.message(new TermDecoder()).toString()).startsWith("{" + reference + ",");
			assertThat(link.read().operation()).isEqualTo(Operation.MONITOR_P_EXIT);
		}
	}

	@Test
	void probeShouldSucceedWhenTheRemoteNodeSendsAnyData() throws Exception {
		try (TestNode a = start((options) -> {
		}); RawLink link = open(a)) {
			assertThat(a.next()).startsWith("up");
			assertThat(a.node().probe(NodeName.of(NAME))).isTrue();
			assertThat(a.events().isEmpty()).isTrue();
			link.output().write(0);
			assertThat(a.next()).isEqualTo("alive x@127.0.0.1");
		}
	}

	@Test
	void probeShouldSucceedWhenTheRemoteNodeReadsQueuedData() throws Exception {
		try (TestNode a = start((options) -> {
		}); RawLink link = open(a)) {
			assertThat(a.next()).startsWith("up");
			BinaryTerm message = BinaryTerm.of(new byte[1_000_000]);
			fill(a, message);
			assertThat(a.node().probe(NodeName.of(NAME))).isTrue();
			link.input().skipNBytes(8_000_000);
			assertThat(a.next()).isEqualTo("alive x@127.0.0.1");
		}
	}

	/**
	 * Send the message repeatedly until the send queue stays full, and return the number
	 * of successful sends.
	 */
	private static int fill(TestNode node, BinaryTerm message) throws Exception {
		int sent = 0;
		while (node.node().send(NodeName.of(NAME), "anyone", (typed) -> message, Duration.ofMillis(300))) {
			sent++;
		}
		// A send that can wait leaves room
		while (node.node().send(NodeName.of(NAME), "anyone", message)) {
			sent++;
		}
		return sent;
	}

	private static void sendRequestsWithoutReading(RawLink link) throws IOException {
		byte[] request = Frames.monitor(new PidTerm(AtomTerm.of(NAME), 1, 0, 77), AtomTerm.of("nobody"),
				new ReferenceTerm(AtomTerm.of(NAME), 77, List.of(1L)));
		DataOutputStream output = new DataOutputStream(new BufferedOutputStream(link.output()));
		for (int i = 0; i < 1_000_000; i++) {
			output.writeInt(request.length);
			output.write(request);
		}
	}

	private static TestNode start(Consumer<TestNode.Options> change) throws Exception {
		return TestNode.start(Loopback.freePort(), "a@127.0.0.1", change);
	}

	private static RawLink open(TestNode node) throws Exception {
		return RawLink.open(node.node().port(), NAME, 77, node.name());
	}

}
