package io.macula.gossip.distribution.process;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.stream.IntStream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.macula.gossip.distribution.frame.ControlMessage;
import io.macula.gossip.distribution.frame.GenCall;
import io.macula.gossip.distribution.frame.GlobalNames;
import io.macula.gossip.distribution.handshake.MemoryPeer;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TermDecoder;
import io.macula.gossip.etf.TermLimits;
import io.macula.gossip.testing.ParserCost;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fuzz tests for {@link ControlMessage}. Every frame must parse or cause an
 * {@link IOException}. A parsed message must survive a round trip.
 */
class ControlMessageFuzzTests {

	private static final TermLimits LIMITS = new TermLimits(256, 5_000, 100_000);

	private static final ParserCost COST = new ParserCost(ControlMessageFuzzTests.class, 400);

	/**
	 * The extra memory allowance for decompressing one term, expressed in input bytes.
	 * {@link #COST} lets the parser allocate 400 bytes per input byte. For each
	 * compressed term, the test counts the frame as this many bytes longer.
	 */
	private static final long INFLATED = 2L * LIMITS.bytes() / 400 + LIMITS.elements();

	/**
	 * The first two bytes of a compressed term.
	 */
	private static final byte[] COMPRESSED = { (byte) 131, 80 };

	private static final AtomTerm SELF = AtomTerm.of("a@host");

	private final TermDecoder decoder = new TermDecoder(LIMITS);

	@FuzzTest(maxExecutions = 1_000_000, maxDuration = "")
	void anyFrameShouldBeControlMessageOrCloseLink(byte[] bytes) throws Exception {
		// Skip an empty frame, which is a keep-alive tick and not a control message
		if (bytes.length == 0) {
			return;
		}
		COST.of(bytes, compressed(bytes) * INFLATED, () -> payload(read(bytes)));
		ControlMessage message = read(bytes);
		if (message != null) {
			Term payload = payload(message);
			ControlMessage again = ControlMessage
				.read(ByteBuffer.wrap(ControlMessage.write(message.control(), payload)), this.decoder);
			assertThat(again.control()).isEqualTo(message.control());
			assertThat(payload(again)).isEqualTo(payload);
			readPayload(payload);
			for (int index = 0; index <= message.control().size(); index++) {
				readElement(message, index);
				readNumber(message, index);
			}
		}
	}

	/**
	 * Return an upper bound on the number of compressed terms in a frame. A frame has at
	 * most two terms: the control tuple and the payload.
	 */
	private static long compressed(byte[] bytes) {
		return IntStream.range(1, bytes.length)
			.filter((i) -> bytes[i - 1] == COMPRESSED[0] && bytes[i] == COMPRESSED[1])
			.limit(2)
			.count();
	}

	private @Nullable ControlMessage read(byte[] bytes) {
		try {
			return ControlMessage.read(ByteBuffer.wrap(bytes), this.decoder);
		}
		catch (IOException ex) {
			return null;
		}
	}

	private @Nullable Term payload(@Nullable ControlMessage message) {
		try {
			return (message != null) ? message.message(this.decoder) : null;
		}
		catch (IOException ex) {
			return null;
		}
	}

	private static void readPayload(@Nullable Term payload) {
		if (payload != null) {
			GenCall call = GenCall.read(payload);
			if (call != null) {
				call.monitor();
				for (long flags : new long[] { MemoryPeer.OTP_28_FLAGS, MemoryPeer.OTP_25_FLAGS,
						MemoryPeer.LIBEI_FLAGS }) {
					assertThat(call.replyFrame(call.from(), SELF, MemoryPeer.node("b@h", flags, 1))).isNotEmpty();
				}
			}
			GlobalNames.replyTo(payload, SELF);
		}
	}

	private static void readElement(ControlMessage message, int index) {
		for (Reader reader : new Reader[] { message::get, message::pid, message::atom, message::reference }) {
			try {
				assertThat(reader.read(index)).isEqualTo(message.control().get(index));
			}
			catch (IOException ex) {
				assertThat(ex).hasMessageContaining("control tuple");
			}
		}
	}

	private static void readNumber(ControlMessage message, int index) {
		try {
			assertThat(message.get(index)).isEqualTo(IntegerTerm.of(message.number(index)));
		}
		catch (IOException ex) {
			assertThat(ex).hasMessageContaining("control tuple");
		}
	}

	private interface Reader {

		Object read(int index) throws IOException;

	}

}
