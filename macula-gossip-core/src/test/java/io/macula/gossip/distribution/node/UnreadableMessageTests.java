package io.macula.gossip.distribution.node;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.macula.gossip.CallException;
import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.DistributionLimits;
import io.macula.gossip.distribution.Message;
import io.macula.gossip.distribution.frame.ControlMessage;
import io.macula.gossip.distribution.frame.Frames;
import io.macula.gossip.distribution.frame.GenCall;
import io.macula.gossip.distribution.frame.Operation;
import io.macula.gossip.distribution.process.ControlMessageHandler;
import io.macula.gossip.distribution.process.Delivery;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.BinaryTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.ReferenceTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TermDecoder;
import io.macula.gossip.etf.TermEncoder;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests messages that are too large or contain an unknown term type, such as an OTP 29
 * record. The receiving node drops such a message but keeps the link. If the message is a
 * request or a response, the call fails.
 */
@Timeout(60)
class UnreadableMessageTests {

	private static final AtomTerm NODE = AtomTerm.of("x@127.0.0.1");

	private static final PidTerm SENDER = new PidTerm(NODE, 1, 0, 77);

	private static final ReferenceTerm REFERENCE = new ReferenceTerm(NODE, 77, List.of(1L, 2L, 3L));

	private static final byte UNKNOWN_TAG = 67;

	private static final Term TOO_LARGE = BinaryTerm.of(new byte[DistributionLimits.defaults().frameBytes()]);

	private TestNode java;

	private RawLink link;

	@BeforeEach
	void start() throws Exception {
		this.java = TestNode.start(Loopback.freePort(), "java@127.0.0.1");
		this.java.node().register("here", Message::body);
		this.link = RawLink.open(this.java.node().port(), NODE.name(), 77, this.java.name());
		assertThat(this.java.next()).startsWith("up");
	}

	@AfterEach
	void stop() throws Exception {
		this.link.close();
		this.java.close();
	}

	@Test
	void unreadableMessageShouldBeDroppedWithoutClosingTheLink() throws Exception {
		this.link.write(frameWithUnknownTag(Term.of(7)));
		Awaitility.await("the unreadable message counts as dropped")
			.until(() -> this.java.node().droppedMessages() == 1);
		assertThat(this.java.node().links()).hasSize(1);
	}

	@Test
	void callShouldFailImmediatelyWhenItsRequestIsUnreadable() throws Exception {
		this.link.write(Frames.monitor(SENDER, AtomTerm.of("here"), REFERENCE));
		this.link.write(frameWithUnknownTag(GenCall.message(SENDER, REFERENCE, BinaryTerm.of(new byte[10_000]))));
		byte[] expectedExit = Frames.monitorExit(AtomTerm.of("here"), SENDER, REFERENCE, Delivery.REQUEST_UNREADABLE);
		assertThat(this.link.read()).isEqualTo(ControlMessage.read(ByteBuffer.wrap(expectedExit), new TermDecoder()));
	}

	@Test
	void callShouldFailImmediatelyWhenItsRequestIsTooLarge() throws Exception {
		this.link.write(Frames.monitor(SENDER, AtomTerm.of("here"), REFERENCE));
		this.link.write(Frames.sendToName(SENDER, "here", GenCall.message(SENDER, REFERENCE, TOO_LARGE)));
		byte[] expectedExit = Frames.monitorExit(AtomTerm.of("here"), SENDER, REFERENCE,
				ControlMessageHandler.SYSTEM_LIMIT);
		assertThat(this.link.read()).isEqualTo(ControlMessage.read(ByteBuffer.wrap(expectedExit), new TermDecoder()));
	}

	@Test
	void callShouldFailWhenItsResponseIsUnreadable() throws Exception {
		assertUnreadableResponseFailsCall(Term.of(8), "unknown tag 67",
				(reply) -> reply[reply.length - 2] = UNKNOWN_TAG);
	}

	@Test
	void callShouldFailWhenItsResponseIsTooLarge() throws Exception {
		assertUnreadableResponseFailsCall(TOO_LARGE, "more than the limit", (reply) -> {
		});
	}

	@Test
	void oversizedSpawnRequestShouldBeRefusedImmediately() throws Exception {
		TupleTerm request = TupleTerm.of(IntegerTerm.of(Operation.SPAWN_REQUEST), REFERENCE, SENDER, SENDER,
				TupleTerm.of(AtomTerm.of("m"), AtomTerm.of("f"), Term.of(1)), ListTerm.of());
		this.link.write(ControlMessage.write(request, TOO_LARGE));
		ControlMessage reply = this.link.read();
		assertThat(reply.operation()).isEqualTo(Operation.SPAWN_REPLY);
		assertThat(reply.reference(1)).isEqualTo(REFERENCE);
	}

	@Test
	void callShouldFailWhenRemoteProcessExitsWithAnOversizedReason() throws Exception {
		CompletableFuture<Term> answer = this.java.node()
			.call(NodeName.of(NODE.name()), "server", Term.of(7), Duration.ofSeconds(30));
		ControlMessage monitor = this.link.read();
		assertThat(monitor.operation()).isEqualTo(Operation.MONITOR_P);
		this.link.write(ControlMessage.write(TupleTerm.of(IntegerTerm.of(Operation.PAYLOAD_MONITOR_P_EXIT),
				monitor.get(2), monitor.get(1), monitor.get(3)), TOO_LARGE));
		assertThat(answer).failsWithin(Duration.ofSeconds(10))
			.withThrowableThat()
			.withMessageContaining("unreadable_reason");
	}

	private void assertUnreadableResponseFailsCall(Term body, String expectedMessage, Consumer<byte[]> change)
			throws Exception {
		CompletableFuture<Term> answer = this.java.node()
			.call(NodeName.of(NODE.name()), "server", Term.of(7), Duration.ofSeconds(30));
		ControlMessage message = this.link.read();
		while (message.payload() == null) {
			message = this.link.read();
		}
		GenCall call = GenCall.read(message.message(new TermDecoder()));
		byte[] reply = Frames.send(call.from(), TupleTerm.of(call.tag(), body));
		change.accept(reply);
		this.link.write(reply);
		assertThat(answer).failsWithin(Duration.ofSeconds(10))
			.withThrowableThat()
			.havingCause()
			.isInstanceOfSatisfying(CallException.class,
					(ex) -> assertThat(ex.getReason()).isEqualTo(CallException.Reason.ANSWER_UNREADABLE))
			.withMessageContaining(expectedMessage);
	}

	@Test
	void linkShouldStayOpenWhenAnExitSignalHasAnUnreadableReason() throws Exception {
		byte[] exit = ControlMessage.write(
				TupleTerm.of(IntegerTerm.of(Operation.PAYLOAD_MONITOR_P_EXIT), SENDER, SENDER, REFERENCE), Term.of(7));
		exit[exit.length - 2] = UNKNOWN_TAG;
		this.link.write(exit);
		this.link.write(Frames.sendToName(SENDER, "here", GenCall.message(SENDER, REFERENCE, Term.of(8))));
		assertThat(this.link.read().operation()).isEqualTo(Operation.SEND);
	}

	/**
	 * Return a frame whose last term has an unknown type tag.
	 */
	private static byte[] frameWithUnknownTag(Term message) {
		byte[] frame = Frames.sendToName(SENDER, "here", message);
		byte[] last = TermEncoder.encode((message instanceof TupleTerm tuple) ? tuple.get(2) : message);
		int at = frame.length - (last.length - 1);
		assertThat(Arrays.copyOfRange(frame, at, frame.length)).isEqualTo(Arrays.copyOfRange(last, 1, last.length));
		frame[at] = UNKNOWN_TAG;
		return frame;
	}

}
