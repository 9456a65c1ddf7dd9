package io.macula.gossip.announcement;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.macula.gossip.testing.ParserCost;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fuzz tests for {@link MaculaFormat}. Every datagram must be refused or decoded. A
 * decoded announcement or leave message must survive a round trip.
 */
class MaculaAnnouncementFuzzTests {

	private static final ParserCost COST = new ParserCost(MaculaAnnouncementFuzzTests.class, 64);

	private static final Secret SECRET = Secret.of("my-secret");

	private static final MaculaFormat OPEN = new MaculaFormat(List.of(), 8);

	private static final List<Secret> SECRETS = List.of(Secret.of("another"), SECRET);

	private static final MaculaFormat KEYED = new MaculaFormat(SECRETS, 8);

	private static final MaculaFormat SIGNING = new MaculaFormat(List.of(SECRET), 8);

	private final AnnouncementDecoder open = OPEN.newDecoder();

	private final AnnouncementDecoder keyed = KEYED.newDecoder();

	/**
	 * The decoders whose memory allocation is measured. They have no cache, because a
	 * cache hit would hide the cost of decoding when a measurement is repeated.
	 */
	private final AnnouncementDecoder openUncached = new MaculaDecoder(List.of());

	private final AnnouncementDecoder keyedUncached = new MaculaDecoder(SECRETS);

	@FuzzTest(maxExecutions = 1_000_000, maxDuration = "")
	void anyDatagramShouldDecodeWithoutThrowing(byte[] bytes) {
		byte[] datagram = Arrays.copyOf(bytes, Math.min(bytes.length, AnnouncementFormat.MAX_BYTES));
		byte[] announcement = signed(datagram, MaculaFormat.ANNOUNCEMENT_SEPARATOR);
		byte[] leaveMessage = signed(datagram, MaculaFormat.LEAVE_SEPARATOR);
		COST.of(datagram, 0, () -> this.openUncached.decode(datagram, datagram.length),
				() -> this.keyedUncached.decode(datagram, datagram.length),
				() -> this.keyedUncached.decode(announcement, announcement.length),
				() -> this.keyedUncached.decode(leaveMessage, leaveMessage.length));
		assertRoundTrips(this.open, OPEN, datagram);
		assertRoundTrips(this.keyed, SIGNING, datagram);
		assertRoundTrips(this.keyed, SIGNING, announcement);
		assertRoundTrips(this.keyed, SIGNING, leaveMessage);
	}

	private static void assertRoundTrips(AnnouncementDecoder decoder, MaculaFormat format, byte[] datagram) {
		Decoded decoded = decoder.decode(datagram, datagram.length);
		assertThat(decoder.decode(datagram, datagram.length)).isEqualTo(decoded);
		byte[] again = null;
		if (decoded instanceof Decoded.Announcement announcement) {
			again = format.announcement(announcement.node(), announcement.linkPort());
		}
		else if (decoded instanceof Decoded.Leave leaveMessage) {
			again = format.leave(leaveMessage.node(), leaveMessage.epochMillis());
		}
		if (again != null) {
			assertThat(decoder.decode(again, again.length)).isEqualTo(decoded);
		}
	}

	/**
	 * Append a valid signature, so that fuzzed input also reaches the code that runs
	 * after signature verification.
	 */
	private static byte[] signed(byte[] content, byte separator) {
		String digits = HexFormat.of().withUpperCase().formatHex(SECRET.sign(content));
		return ByteBuffer.allocate(content.length + 1 + digits.length())
			.put(content)
			.put(separator)
			.put(digits.getBytes(StandardCharsets.US_ASCII))
			.array();
	}

}
