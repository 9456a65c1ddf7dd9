package io.macula.gossip.announcement;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.macula.gossip.testing.ParserCost;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Whatever is sent as a question or a proof is a value: one that can be written again, a
 * refusal, or none.
 */
class ChallengeFuzzTests {

	private static final ParserCost COST = new ParserCost(ChallengeFuzzTests.class, 64);

	private static final Secret KEY = ChallengeFormat.key("my-secret", "");

	private static final ChallengeFormat FORMAT = new ChallengeFormat(List.of(KEY, ChallengeFormat.key("", "cookie")));

	private final ChallengeFormat.Decoder decoder = FORMAT.newDecoder();

	@FuzzTest(maxExecutions = 1_000_000, maxDuration = "")
	void anyDatagramShouldDecodeWithoutThrowing(byte[] bytes) {
		byte[] datagram = Arrays.copyOf(bytes, Math.min(bytes.length, AnnouncementFormat.MAX_BYTES));
		byte[] signed = signed(datagram);
		COST.of(datagram, 0, () -> this.decoder.decode(datagram, datagram.length),
				() -> this.decoder.decode(signed, signed.length));
		comesBack(datagram);
		comesBack(signed);
	}

	private void comesBack(byte[] datagram) {
		Decoded decoded = this.decoder.decode(datagram, datagram.length);
		byte[] again = again(decoded);
		if (again != null) {
			assertThat(this.decoder.decode(again, again.length)).usingRecursiveComparison()
				.ignoringFields("nonce")
				.isEqualTo(decoded);
			assertThat(again.length % 16).isZero();
		}
	}

	private static byte @Nullable [] again(@Nullable Decoded decoded) {
		if (decoded instanceof Decoded.Challenge ask) {
			byte[] question = FORMAT.challenge(ask.node(), HexFormat.of().parseHex(ask.nonce()), ask.key());
			assertThat(FORMAT.response(ask, 1, 0, false)).hasSameSizeAs(question);
			return question;
		}
		if (decoded instanceof Decoded.Response proof) {
			assertThat(proof.port()).isBetween(1, 65535);
			assertThat(proof.incarnation()).isBetween(0L, 0xFFFFFFFFL);
			return FORMAT.response(new Decoded.Challenge(proof.node(), proof.nonce(), 0), proof.port(),
					proof.incarnation(), proof.encrypts());
		}
		return null;
	}

	/**
	 * What nobody without the key could send, and so nothing but this could find.
	 */
	private static byte[] signed(byte[] content) {
		String digits = HexFormat.of().withUpperCase().formatHex(KEY.sign(content));
		return ByteBuffer.allocate(content.length + digits.length())
			.put(content)
			.put(digits.getBytes(StandardCharsets.US_ASCII))
			.array();
	}

}
