package io.macula.gossip.announcement;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;

import io.macula.gossip.NodeName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link AuthenticatedGossipFormat}.
 */
class AuthenticatedGossipFormatTests {

	private static final NodeName NODE = NodeName.of("orders-1@127.0.0.1");

	private static final Decoded ACCEPTED = new Decoded.Announcement(NODE, 0);

	private static final long NOW = 1_800_000_000_000L;

	private final AnnouncementDecoder decoder = format(NOW, "hush").newDecoder();

	@ParameterizedTest
	@CsvFileSource(resources = "/vectors/authenticated-gossip-announcements.txt", delimiter = ' ')
	void shouldReadLibclustersAnnouncementOnceAndOnlyWithItsKey(String name, String key, long time, String hex) {
		byte[] datagram = HexFormat.of().parseHex(hex);
		AnnouncementDecoder decoder = format(time, "new", key).newDecoder();
		assertThat(decode(decoder, datagram)).isEqualTo(new Decoded.Announcement(NodeName.of(name), 0));
		assertThat(decode(decoder, datagram)).isEqualTo(Decoded.Refusal.REPEATED);
		assertThat(decode(format(time, "other").newDecoder(), datagram)).isEqualTo(Decoded.Refusal.FORGED);
	}

	@ParameterizedTest
	@CsvSource({ "-30001, false", "-30000, true", "30000, true", "30001, false" })
	void shouldAcceptAClockWithinThirtySeconds(long skew, boolean accepted) {
		assertThat(decode(this.decoder, format(NOW + skew, "hush").announcement(NODE)))
			.isEqualTo(accepted ? ACCEPTED : Decoded.Refusal.STALE);
	}

	@Test
	void shouldAcceptOneRoundInAnyOrderButNoOlderOne() {
		Supplier<byte[]> round = format(NOW, "hush").forEachDestination(NODE, 0);
		byte[] first = round.get();
		assertThat(decode(this.decoder, round.get())).isEqualTo(ACCEPTED);
		assertThat(decode(this.decoder, first)).isEqualTo(ACCEPTED);
		assertThat(decode(this.decoder, format(NOW - 1_500, "hush").announcement(NODE)))
			.isEqualTo(Decoded.Refusal.REPEATED);
	}

	@Test
	void shouldRefuseEachChangedOrShortenedDatagram() {
		byte[] datagram = format(NOW, "hush").announcement(NODE);
		for (int i = 0; i < datagram.length; i++) {
			byte[] changed = datagram.clone();
			changed[i] ^= 1;
			assertThat(List.of(decode(this.decoder, changed), decode(this.decoder, Arrays.copyOf(datagram, i))))
				.containsOnly((i < 5) ? Decoded.Refusal.FOREIGN : Decoded.Refusal.FORGED);
		}
		assertThat(decode(this.decoder, datagram)).isEqualTo(ACCEPTED);
	}

	private static AuthenticatedGossipFormat format(long time, String... secrets) {
		return new AuthenticatedGossipFormat(Arrays.stream(secrets).map(Secret::of).toList(),
				Clock.fixed(Instant.ofEpochMilli(time), ZoneOffset.UTC));
	}

	private static Decoded decode(AnnouncementDecoder decoder, byte[] datagram) {
		return decoder.decode(datagram, datagram.length);
	}

}
