package io.macula.gossip.announcement;

import java.util.Arrays;
import java.util.List;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.macula.gossip.testing.ParserCost;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fuzz tests for {@link LibclusterFormat}. Every datagram must be refused or decode to an
 * announcement that survives a round trip.
 */
class LibclusterAnnouncementFuzzTests {

	private static final ParserCost COST = new ParserCost(LibclusterAnnouncementFuzzTests.class, 64);

	private static final Secret SECRET = Secret.of("my-secret");

	private static final LibclusterFormat OPEN = new LibclusterFormat(List.of(), 8);

	private static final LibclusterFormat KEYED = new LibclusterFormat(List.of(SECRET, Secret.of("another")), 8);

	private final AnnouncementDecoder open = OPEN.newDecoder();

	/**
	 * The decoder whose memory allocation is measured. It has no cache, because a cache
	 * hit would hide the cost of decoding when a measurement is repeated.
	 */
	private final AnnouncementDecoder openUncached = new LibclusterDecoder(List.of());

	private final AnnouncementDecoder keyed = KEYED.newDecoder();

	private final HeartbeatCipher cipher = new HeartbeatCipher(SECRET);

	@FuzzTest(maxExecutions = 1_000_000, maxDuration = "")
	void anyDatagramShouldDecodeWithoutThrowing(byte[] bytes) {
		byte[] datagram = Arrays.copyOf(bytes, Math.min(bytes.length, AnnouncementFormat.MAX_BYTES));
		// Encrypt the fuzzed input, so that it also reaches the code that runs after
		// decryption
		byte[] encrypted = this.cipher.encrypt(datagram, new byte[16]);
		COST.of(datagram, 0, () -> this.openUncached.decode(datagram, datagram.length),
				() -> this.keyed.decode(datagram, datagram.length),
				() -> this.keyed.decode(encrypted, encrypted.length));
		assertRoundTrips(this.open, OPEN, datagram);
		assertRoundTrips(this.keyed, KEYED, datagram);
		assertRoundTrips(this.keyed, KEYED, encrypted);
	}

	private static void assertRoundTrips(AnnouncementDecoder decoder, LibclusterFormat format, byte[] datagram) {
		Decoded decoded = decoder.decode(datagram, datagram.length);
		assertThat(decoder.decode(datagram, datagram.length)).isEqualTo(decoded);
		if (decoded instanceof Decoded.Announcement announcement) {
			byte[] again = format.announcement(announcement.node());
			assertThat(decoder.decode(again, again.length)).isEqualTo(decoded);
		}
	}

}
