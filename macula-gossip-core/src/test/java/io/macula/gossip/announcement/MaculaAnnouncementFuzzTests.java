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
 * Whatever is sent to a port for announcements of the format macula is a value: an
 * announcement or a farewell that can be written again, or a refusal.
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
	 * These remember nothing, so that each reading costs the same.
	 */
	private final AnnouncementDecoder openAnew = new MaculaDecoder(List.of());

	private final AnnouncementDecoder keyedAnew = new MaculaDecoder(SECRETS);

	@FuzzTest(maxExecutions = 1_000_000, maxDuration = "")
	void anyDatagramShouldDecodeWithoutThrowing(byte[] bytes) {
		byte[] datagram = Arrays.copyOf(bytes, Math.min(bytes.length, AnnouncementFormat.MAX_BYTES));
		byte[] announcement = signed(datagram, MaculaFormat.ANNOUNCEMENT_SEPARATOR);
		byte[] farewell = signed(datagram, MaculaFormat.LEAVE_SEPARATOR);
		COST.of(datagram, 0, () -> this.openAnew.decode(datagram, datagram.length),
				() -> this.keyedAnew.decode(datagram, datagram.length),
				() -> this.keyedAnew.decode(announcement, announcement.length),
				() -> this.keyedAnew.decode(farewell, farewell.length));
		comesBack(this.open, OPEN, datagram);
		comesBack(this.keyed, SIGNING, datagram);
		comesBack(this.keyed, SIGNING, announcement);
		comesBack(this.keyed, SIGNING, farewell);
	}

	private static void comesBack(AnnouncementDecoder decoder, MaculaFormat format, byte[] datagram) {
		Decoded decoded = decoder.decode(datagram, datagram.length);
		assertThat(decoder.decode(datagram, datagram.length)).isEqualTo(decoded);
		byte[] again = null;
		if (decoded instanceof Decoded.Announcement announcement) {
			again = format.announcement(announcement.node(), announcement.linkPort());
		}
		else if (decoded instanceof Decoded.Leave farewell) {
			again = format.leave(farewell.node(), farewell.epochMillis());
		}
		if (again != null) {
			assertThat(decoder.decode(again, again.length)).isEqualTo(decoded);
		}
	}

	/**
	 * What nobody without the secret could send, and so nothing but this could find.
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
