package io.macula.gossip.distribution.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.Message;
import io.macula.gossip.distribution.frame.ControlMessage;
import io.macula.gossip.distribution.frame.Frames;
import io.macula.gossip.distribution.frame.GenCall;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.PidTerm;
import io.macula.gossip.etf.ReferenceTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TermDecoder;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.testing.Loopback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests calls that involve three nodes. The caller sends a request to a second node,
 * which forwards the request to a third node. The third node responds directly to the
 * caller.
 */
@Timeout(60)
class ForwardedCallTests {

	private static final AtomTerm CALLER = AtomTerm.of("caller@127.0.0.1");

	private static final PidTerm PID = new PidTerm(CALLER, 1, 0, 77);

	private static final ReferenceTerm REFERENCE = new ReferenceTerm(CALLER, 77, List.of(1L, 2L, 3L));

	private TestNode java;

	private RawLink caller;

	private RawLink forwarder;

	@BeforeEach
	void start() throws Exception {
		this.java = TestNode.start(Loopback.freePort(), "java@127.0.0.1");
		this.java.node().register("echo", Message::body);
		this.java.node().register("failing", (message) -> {
			throw new IllegalStateException("for the test");
		});
		this.caller = open(CALLER.name());
		this.forwarder = open("between@127.0.0.1");
	}

	private RawLink open(String name) throws Exception {
		RawLink link = RawLink.open(this.java.node().port(), name, 77, this.java.name());
		assertThat(this.java.next()).startsWith("up " + name);
		return link;
	}

	@AfterEach
	void stop() throws Exception {
		this.caller.close();
		this.forwarder.close();
		this.java.close();
	}

	@Test
	void whenCallIsForwardedShouldRespondToTheOriginalCaller() throws Exception {
		this.forwarder.write(Frames.sendToName(PID, "echo", GenCall.message(PID, REFERENCE, Term.of(7))));
		ControlMessage answer = this.caller.read();
		assertThat(answer.pid(2)).isEqualTo(PID);
		assertThat(answer.message(new TermDecoder())).isEqualTo(TupleTerm.of(REFERENCE, Term.of(7)));
	}

	/**
	 * When a call's handler fails, its node reports the failure with an Erlang exit
	 * signal that is addressed to the caller. That signal must not be sent to a node that
	 * only forwarded the call. An Erlang node closes the link if it receives a signal for
	 * a process on another node.
	 */
	@Test
	void forwardingNodeShouldReceiveNoExitSignalWhenTheForwardedCallFails() throws Exception {
		this.forwarder.write(Frames.sendToName(PID, "failing", GenCall.message(PID, REFERENCE, Term.of(7))));
		PidTerm other = new PidTerm(AtomTerm.of("between@127.0.0.1"), 1, 0, 77);
		ReferenceTerm reference = new ReferenceTerm(other.node(), 77, List.of(1L, 2L, 3L));
		this.forwarder.write(Frames.sendToName(other, "failing", GenCall.message(other, REFERENCE, Term.of(8))));
		this.forwarder.write(Frames.sendToName(other, "echo", GenCall.message(other, reference, Term.of(9))));
		assertThat(this.forwarder.read().message(new TermDecoder())).isEqualTo(TupleTerm.of(reference, Term.of(9)));
	}

	@Test
	void callShouldSucceedWhenTheResponseComesFromAThirdNode() throws Exception {
		CompletableFuture<Term> answer = this.java.node()
			.call(NodeName.of(CALLER.name()), "server", Term.of(7), Duration.ofSeconds(30));
		ControlMessage message = this.caller.read();
		while (message.payload() == null) {
			message = this.caller.read();
		}
		GenCall call = GenCall.read(message.message(new TermDecoder()));
		this.forwarder.write(Frames.send(call.from(), TupleTerm.of(call.tag(), Term.of(8))));
		assertThat(answer.get(10, TimeUnit.SECONDS)).isEqualTo(Term.of(8));
	}

}
