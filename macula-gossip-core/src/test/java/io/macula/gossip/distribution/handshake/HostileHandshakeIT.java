package io.macula.gossip.distribution.handshake;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.distribution.handshake.HandshakeException.Reason;
import io.macula.gossip.testing.Seed;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for both sides of the handshake, with remote nodes that violate the protocol.
 * Each violation must cause a {@link HandshakeException} with a readable message.
 */
@Timeout(30)
class HostileHandshakeIT {

	private static final int SEED = Seed.of(HostileHandshakeIT.class);

	private static final HandshakeNode SELF = MemoryPeer.node("a@host", DistributionFlags.OURS, 7);

	private static final HandshakeNode PEER = MemoryPeer.node("b@host", DistributionFlags.OURS, 8);

	private static final Cookie COOKIE = Cookie.of("one");

	private final FixedAdmission admission = new FixedAdmission(HandshakeStatus.OK);

	@Test
	void handshakeShouldBeRefusedWhenTheRemoteNodeUsesProtocolVersion5() throws Exception {
		MemoryPeer peer = new MemoryPeer();
		CompletableFuture<?> handshake = accept(peer);
		peer.write("n\0\5\0\0\0\0b@host");
		assertThat(peer.readText()).isEqualTo("snot_allowed");
		assertThatFails(handshake, Reason.MISSING_FLAGS, "version 5");
	}

	@Test
	void handshakeShouldBeRefusedWhenTheRemoteNodeRequestsADynamicName() throws Exception {
		MemoryPeer peer = new MemoryPeer();
		CompletableFuture<?> handshake = accept(peer);
		peer.write(ByteBuffer.allocate(19)
			.put((byte) 'N')
			.putLong(DistributionFlags.OURS | DistributionFlags.NAME_ME)
			.putInt(0)
			.putShort((short) 4)
			.put("host".getBytes("ISO-8859-1"))
			.array());
		assertThat(peer.readText()).isEqualTo("snot_allowed");
		assertThatFails(handshake, Reason.NOT_ALLOWED, "dynamic name");
	}

	@Test
	void errorShouldListTheMandatoryFlagsThatTheConnectingNodeLacks() throws Exception {
		MemoryPeer peer = new MemoryPeer();
		CompletableFuture<?> handshake = accept(peer);
		long flags = DistributionFlags.MANDATORY_25 & ~DistributionFlags.BIG_CREATION & ~DistributionFlags.MAP_TAG;
		peer.write(HandshakeMessages.name(MemoryPeer.node("b@host", flags, 1)));
		assertThat(peer.readText()).isEqualTo("snot_allowed");
		assertThatFails(handshake, Reason.MISSING_FLAGS, "OTP 25: MAP_TAG, BIG_CREATION");
	}

	/**
	 * {@code MANDATORY_25_DIGEST} is a single flag that stands for all the flags that OTP
	 * 25 requires.
	 */
	@Test
	void handshakeShouldAcceptTheOtp25DigestFlagInPlaceOfMandatoryFlags() throws Exception {
		MemoryPeer peer = new MemoryPeer();
		accept(peer);
		peer.write(HandshakeMessages.name(MemoryPeer.node("b@host", DistributionFlags.MANDATORY_25_DIGEST, 1)));
		assertThat(peer.readText()).isEqualTo("sok");
	}

	@Test
	void handshakeShouldFailWhenTheAcceptingNodeLacksMandatoryFlags() throws Exception {
		MemoryPeer peer = new MemoryPeer();
		CompletableFuture<?> handshake = connect(peer);
		peer.write("sok").write(HandshakeMessages.challenge(MemoryPeer.node("b@host", 0x2f7f, 1), 5));
		assertThatFails(handshake, Reason.MISSING_FLAGS, "OTP 25");
	}

	@ParameterizedTest
	@ValueSource(strings = { "0000", "ffff", "0401", "47455420" })
	void handshakeShouldFailWhenTheMessageLengthIsInvalid(String hex) throws Exception {
		MemoryPeer peer = new MemoryPeer();
		CompletableFuture<?> handshake = accept(peer);
		peer.writeRaw(hex);
		assertThatFails(handshake, Reason.MALFORMED, "not an Erlang node");
	}

	@ParameterizedTest
	@CsvSource({ "'', CLOSED", "00, CLOSED", "000f4e, CLOSED", "00014e, MALFORMED", "0001ff, MALFORMED",
			"000f4e0000000000000000000000000009, MALFORMED", "000f4e0000000000000000000000000000, MALFORMED",
			"00104e000000000000000000000000000161, MALFORMED", "00114e00000000000000000000000000026140, MALFORMED" })
	void handshakeShouldFailWhenTheFirstMessageIsMalformed(String hex, Reason reason) throws Exception {
		MemoryPeer peer = new MemoryPeer();
		CompletableFuture<?> handshake = accept(peer);
		peer.writeRaw(hex).close();
		assertThatFails(handshake, reason, "remote");
	}

	@ParameterizedTest
	@ValueSource(strings = { "s", "sOK", "sno", "strue", "sfalse", "snamed:\0\4a@hx\0\0\0\1", "xok", "s\u00ff\u00ff" })
	void handshakeShouldFailWhenTheStatusMessageIsInvalid(String status) throws Exception {
		MemoryPeer peer = new MemoryPeer();
		CompletableFuture<?> handshake = connect(peer);
		peer.write(status);
		assertThatFails(handshake, Reason.MALFORMED, "remote");
	}

	@Test
	void handshakeShouldFailWhenAnAlreadyLinkedNodeSendsAnInvalidStatus() throws Exception {
		MemoryPeer peer = new MemoryPeer();
		CompletableFuture<?> handshake = peer.accept(SELF, new FixedAdmission(HandshakeStatus.ALIVE), COOKIE);
		peer.write(HandshakeMessages.name(PEER));
		assertThat(peer.readText()).isEqualTo("salive");
		peer.write("smaybe");
		assertThatFails(handshake, Reason.ALREADY_CONNECTED, "already linked");
	}

	@Test
	void handshakeShouldFailWhenTheChallengeResponseHasAWrongDigest() throws Exception {
		MemoryPeer peer = new MemoryPeer();
		CompletableFuture<?> handshake = accept(peer);
		peer.write(HandshakeMessages.name(PEER)).write(HandshakeMessages.reply(1, new byte[16]));
		assertThatFails(handshake, Reason.WRONG_COOKIE, "cookies differ");
		assertThat(this.admission.claims()).hasValue(0);
	}

	@Test
	void handshakeShouldFailWhenTheRemoteNodeEchoesOurChallenge() throws Exception {
		MemoryPeer peer = new MemoryPeer();
		CompletableFuture<?> handshake = accept(peer);
		peer.write(HandshakeMessages.name(PEER));
		assertThat(peer.readText()).isEqualTo("sok");
		int challenge = ByteBuffer.wrap(peer.read()).getInt(9);
		peer.write(HandshakeMessages.reply(challenge, new byte[16]));
		assertThatFails(handshake, Reason.RELAYED, "relay attack");
	}

	@Test
	void handshakeShouldFailWhenTheAcknowledgementHasAWrongDigest() throws Exception {
		MemoryPeer peer = new MemoryPeer();
		CompletableFuture<?> handshake = connect(peer);
		peer.write("sok").write(HandshakeMessages.challenge(PEER, 5)).write(HandshakeMessages.ack(new byte[16]));
		assertThatFails(handshake, Reason.WRONG_COOKIE, "made with another cookie");
	}

	@Test
	void handshakeShouldTimeOutWhenTheRemoteNodeNeverCompletesAMessage() throws Exception {
		MemoryPeer peer = new MemoryPeer(2, Duration.ofMillis(50));
		CompletableFuture<?> handshake = accept(peer);
		peer.writeRaw("0300");
		Awaitility.await("the handshake ends although the remote node keeps sending bytes").until(() -> {
			try {
				peer.writeRaw("4e");
			}
			catch (IOException ex) {
				// The handshake thread has already stopped reading
			}
			return handshake.isDone();
		});
		assertThatFails(handshake, Reason.TIMED_OUT, "within 50 ms");
	}

	@RepeatedTest(200)
	void whenBytesAreRandomShouldFailWithHandshakeException(RepetitionInfo repetition) throws Exception {
		Random random = new Random(SEED + repetition.getCurrentRepetition());
		MemoryPeer peer = new MemoryPeer(2, Duration.ofSeconds(5));
		boolean accepting = random.nextBoolean();
		CompletableFuture<?> handshake = (accepting) ? accept(peer) : connect(peer);
		if (random.nextBoolean()) {
			peer.write((accepting) ? HandshakeMessages.name(PEER) : "sok".getBytes("ISO-8859-1"));
			if (!accepting && random.nextBoolean()) {
				peer.write(HandshakeMessages.challenge(PEER, 5));
			}
		}
		byte[] noise = new byte[random.nextInt(600)];
		random.nextBytes(noise);
		if (random.nextBoolean()) {
			peer.write(noise).close();
		}
		else {
			peer.writeRaw(HexFormat.of().formatHex(noise)).close();
		}
		assertThatExceptionOfType(Exception.class)
			.as("random bytes fail the handshake with HandshakeException (seed %d)", SEED)
			.isThrownBy(() -> handshake.get(20, TimeUnit.SECONDS))
			.withCauseInstanceOf(HandshakeException.class);
		assertThat(this.admission.claims()).hasValue(0);
	}

	private CompletableFuture<HandshakeNode> accept(MemoryPeer peer) {
		return peer.accept(SELF, this.admission, COOKIE);
	}

	private static CompletableFuture<HandshakeNode> connect(MemoryPeer peer) {
		return peer.connect(SELF, "b@host", "one", true);
	}

	private static void assertThatFails(CompletableFuture<?> handshake, Reason reason, String messagePart) {
		assertThatExceptionOfType(Exception.class).isThrownBy(() -> handshake.get(20, TimeUnit.SECONDS))
			.havingCause()
			.isInstanceOfSatisfying(HandshakeException.class, (ex) -> assertThat(ex.getReason()).isEqualTo(reason))
			.withMessageContaining(messagePart);
	}

}
