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
 * Fuzz tests for {@link ChallengeFormat}. Every datagram must be ignored, refused or
 * decoded. A decoded challenge or response must survive a round trip.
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
		assertRoundTrips(datagram);
		assertRoundTrips(signed);
	}

	private void assertRoundTrips(byte[] datagram) {
		Decoded decoded = this.decoder.decode(datagram, datagram.length);
		byte[] encoded = encode(decoded);
		if (encoded != null) {
			assertThat(this.decoder.decode(encoded, encoded.length)).usingRecursiveComparison()
				.ignoringFields("nonce")
				.isEqualTo(decoded);
			assertThat(encoded.length % 16).isZero();
		}
	}

	private static byte @Nullable [] encode(@Nullable Decoded decoded) {
		if (decoded instanceof Decoded.Challenge challenge) {
			byte[] challengeBytes = FORMAT.challenge(challenge.node(), HexFormat.of().parseHex(challenge.nonce()),
					challenge.key());
			assertThat(FORMAT.response(challenge, 1, 0, false)).hasSameSizeAs(challengeBytes);
			return challengeBytes;
		}
		if (decoded instanceof Decoded.Response response) {
			assertThat(response.port()).isBetween(1, 65535);
			assertThat(response.incarnation()).isBetween(0L, 0xFFFFFFFFL);
			return FORMAT.response(new Decoded.Challenge(response.node(), response.nonce(), 0), response.port(),
					response.incarnation(), response.encrypts());
		}
		return null;
	}

	/**
	 * Append a valid MAC, so that fuzzed input also reaches the code that runs after MAC
	 * verification.
	 */
	private static byte[] signed(byte[] content) {
		String digits = HexFormat.of().withUpperCase().formatHex(KEY.sign(content));
		return ByteBuffer.allocate(content.length + digits.length())
			.put(content)
			.put(digits.getBytes(StandardCharsets.US_ASCII))
			.array();
	}

}
