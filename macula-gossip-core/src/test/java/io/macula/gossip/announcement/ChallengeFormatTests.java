package io.macula.gossip.announcement;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;

import io.macula.gossip.NodeName;
import io.macula.gossip.testing.Seed;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ChallengeFormat}: the content and authentication of challenges and
 * responses.
 */
class ChallengeFormatTests {

	private static final NodeName NODE = NodeName.of("orders@10.0.0.7");

	private static final byte[] NONCE = HexFormat.of().parseHex("000102030405060708090a0b0c0d0eff");

	private static final String NONCE_DIGITS = "000102030405060708090A0B0C0D0EFF";

	private final Secret key = ChallengeFormat.key("secret", "cookie");

	private final ChallengeFormat format = new ChallengeFormat(List.of(this.key));

	@Test
	void responseShouldOmitTheTlsFlagIfTheNonceDoesNotAskForIt() {
		Decoded.Challenge challenge = (Decoded.Challenge) decode(this.format,
				this.format.challenge(NODE, ChallengeFormat.newNonce(), 0));
		byte[] response = this.format.response(challenge, 4711, 17, true);
		assertThat(decode(this.format, response))
			.isEqualTo(new Decoded.Response(NODE, challenge.nonce(), 4711, 17, 0, true));
		String text = new String(response, StandardCharsets.US_ASCII);
		assertThat(text).doesNotContain("|").hasSize(this.format.response(challenge, 4711, 17, false).length);
		assertThat(decode(this.format, text.replace("544C5321", "544C533F").getBytes(StandardCharsets.US_ASCII)))
			.isEqualTo(Decoded.Refusal.FORGED);

		Decoded.Challenge plainChallenge = new Decoded.Challenge(NODE, NONCE_DIGITS, 0);
		assertThat(this.format.response(plainChallenge, 4711, 17, true))
			.isEqualTo(this.format.response(plainChallenge, 4711, 17, false));
	}

	@Test
	void eachChallengeShouldHaveUniqueNonce() {
		assertThat(ChallengeFormat.newNonce()).hasSize(ChallengeFormat.NONCE_BYTES)
			.isNotEqualTo(ChallengeFormat.newNonce());
	}

	@Test
	void challengeAndResponseShouldRoundTrip() {
		Decoded.Challenge challenge = (Decoded.Challenge) decode(this.format, this.format.challenge(NODE, NONCE, 0));
		assertThat(challenge).isEqualTo(new Decoded.Challenge(NODE, NONCE_DIGITS, 0));
		assertThat(decode(this.format, this.format.response(challenge, 65535, 4294967295L, false)))
			.isEqualTo(new Decoded.Response(NODE, NONCE_DIGITS, 65535, 4294967295L, 0, false));
		assertThat(decode(this.format, this.format.response(challenge, 1, 0, false)))
			.isEqualTo(new Decoded.Response(NODE, NONCE_DIGITS, 1, 0, 0, false));
	}

	/**
	 * The expected MAC and its key were computed independently with Python's {@code hmac}
	 * module.
	 */
	@Test
	void challengeShouldMatchWireFormat() {
		String text = text(this.format.challenge(NODE, NONCE, 0));
		assertThat(text).startsWith("MACULA_ASK:" + NONCE_DIGITS + "-".repeat(21) + "+orders@10.0.0.7");
		assertThat(text).endsWith("@10.0.0.7AA94BDD269B581D3A9B1825DCDCDE96743B5C3E6DD66DE7FF7D4246C63F04538");
	}

	@Test
	void responseShouldHaveTheSameSizeAsTheChallenge() {
		for (NodeName name : List.of(NODE, NodeName.of("-+@h"), NodeName.of("\u00e9@h"),
				NodeName.of("\ud83d\ude00".repeat(253) + "@h"))) {
			byte[] challenge = this.format.challenge(name, NONCE, 0);
			byte[] response = this.format.response((Decoded.Challenge) decode(this.format, challenge), 4711, 17, false);
			assertThat(response).hasSameSizeAs(challenge).doesNotContain('|');
			assertThat(challenge.length).isLessThanOrEqualTo(AnnouncementFormat.MAX_BYTES);
			assertThat(challenge).doesNotContain('|');
			assertThat(challenge.length % 16)
				.as("the challenge fills whole 16-byte AES blocks (otherwise libcluster nodes log a warning)")
				.isZero();
			assertThat(decode(this.format, response)).isInstanceOf(Decoded.Response.class);
		}
	}

	@Test
	void responseShouldBePaddedToTheNextMultipleOf16Bytes() {
		for (int length = 1; length <= 20; length++) {
			NodeName name = NodeName.of("n".repeat(length) + "@h");
			byte[] challenge = this.format.challenge(name, NONCE, 0);
			byte[] response = this.format.response((Decoded.Challenge) decode(this.format, challenge), 4711, 17, false);
			assertThat(response).hasSameSizeAs(challenge);
			assertThat(response.length % 16).isZero();
			assertThat(text(response).chars().filter((character) -> character == '-')).hasSizeLessThan(16);
			assertThat(decode(this.format, response))
				.isEqualTo(new Decoded.Response(name, NONCE_DIGITS, 4711, 17, 0, false));
		}
	}

	@Test
	void responseShouldBeSignedWithTheSameKeyAsTheChallenge() {
		Secret old = ChallengeFormat.key("", "old");
		ChallengeFormat rotating = new ChallengeFormat(List.of(this.key, old));
		ChallengeFormat before = new ChallengeFormat(List.of(old));
		Decoded.Challenge challenge = (Decoded.Challenge) decode(rotating, before.challenge(NODE, NONCE, 0));
		assertThat(challenge.key()).isEqualTo(1);
		assertThat(rotating.keys()).isEqualTo(2);
		assertThat(decode(before, rotating.response(challenge, 1, 1, false))).isInstanceOf(Decoded.Response.class);
		assertThat(decode(before, rotating.challenge(NODE, NONCE, 0))).isEqualTo(Decoded.Refusal.FORGED);
		assertThat(decode(before, rotating.challenge(NODE, NONCE, 1))).isInstanceOf(Decoded.Challenge.class);
	}

	@Test
	void whenSecretOrCookieDiffersShouldRejectChallengeAsForged() {
		for (Secret other : List.of(ChallengeFormat.key("secret", "another"), ChallengeFormat.key("another", "cookie"),
				ChallengeFormat.key("secretcookie", ""), ChallengeFormat.key("", "secretcookie"),
				Secret.of("secret"))) {
			ChallengeFormat otherKeyFormat = new ChallengeFormat(List.of(other));
			assertThat(decode(this.format, otherKeyFormat.challenge(NODE, NONCE, 0))).isEqualTo(Decoded.Refusal.FORGED);
		}
	}

	@Test
	void whenChallengeIsRelabelledAsResponseShouldRejectIt() {
		String challenge = text(this.format.challenge(NODE, NONCE, 0));
		assertThat(decode(this.format, bytes(challenge.replace("MACULA_ASK:", "MACULA_PROOF:"))))
			.isEqualTo(Decoded.Refusal.FORGED);
	}

	@Test
	void whenResponseIsModifiedShouldRejectIt() {
		Decoded.Challenge challenge = new Decoded.Challenge(NODE, NONCE_DIGITS, 0);
		byte[] response = this.format.response(challenge, 4711, 17, false);
		for (int i = "MACULA_PROOF:".length(); i < response.length; i++) {
			byte[] changed = response.clone();
			changed[i] = (byte) ((changed[i] == 'A') ? 'B' : 'A');
			assertThat(decode(this.format, changed)).as("a response with byte %d modified is rejected", i)
				.isInstanceOf(Decoded.Refusal.class);
		}
	}

	@Test
	void whenChallengeOrResponseHasInvalidFieldsShouldRejectItAsMalformed() {
		assertThat(decode(this.format, bytes("MACULA_ASK:"))).isEqualTo(Decoded.Refusal.MALFORMED);
		assertThat(decode(this.format, bytes("MACULA_ASK:" + NONCE_DIGITS + "+" + "0".repeat(64))))
			.as("a challenge without a node name is malformed")
			.isEqualTo(Decoded.Refusal.MALFORMED);
		assertThat(decode(this.format, signed("MACULA_PROOF:" + NONCE_DIGITS + "00010000000x+a@h")))
			.as("a response with a non-hexadecimal digit is malformed")
			.isEqualTo(Decoded.Refusal.MALFORMED);
		assertThat(
				decode(this.format, this.format.response(new Decoded.Challenge(NODE, "x".repeat(32), 0), 1, 1, false)))
			.isEqualTo(Decoded.Refusal.MALFORMED);
		assertThat(decode(this.format, this.format.response(new Decoded.Challenge(NODE, NONCE_DIGITS, 0), 0, 1, false)))
			.as("a response with port 0 is malformed")
			.isEqualTo(Decoded.Refusal.MALFORMED);
	}

	@Test
	void whenDatagramHasAnotherFormatOrRandomContentShouldDiscardItWithoutThrowing() {
		ChallengeFormat.Decoder decoder = this.format.newDecoder();
		assertThat(decode(this.format, bytes("MACULA_GOSSIP:a@h"))).isNull();
		assertThat(decoder.decode(new byte[0], 0)).isNull();
		int seed = Seed.of(ChallengeFormatTests.class);
		Random random = new Random(seed);
		for (int i = 0; i < 10_000; i++) {
			byte[] noise = new byte[random.nextInt(300)];
			random.nextBytes(noise);
			byte[] start = bytes(random.nextBoolean() ? "MACULA_ASK:" : "MACULA_PROOF:");
			System.arraycopy(start, 0, noise, 0, Math.min(start.length, noise.length));
			assertThat(decoder.decode(noise, noise.length)).as("random bytes are ignored or rejected (seed %d)", seed)
				.isIn(null, Decoded.Refusal.MALFORMED, Decoded.Refusal.FORGED);
		}
	}

	private byte[] signed(String content) {
		return bytes(content + HexFormat.of().formatHex(this.key.sign(bytes(content))));
	}

	private static Decoded decode(ChallengeFormat format, byte[] datagram) {
		return format.newDecoder().decode(datagram, datagram.length);
	}

	private static String text(byte[] datagram) {
		return new String(datagram, StandardCharsets.UTF_8);
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

}
