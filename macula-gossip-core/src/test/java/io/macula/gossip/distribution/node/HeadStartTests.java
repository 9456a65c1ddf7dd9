package io.macula.gossip.distribution.node;

import java.net.InetAddress;
import java.time.Duration;

import io.macula.gossip.distribution.Destination;
import io.macula.gossip.net.IpLiteral;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HeadStart}.
 */
class HeadStartTests {

	private static final InetAddress DIALLING = IpLiteral.parse("10.0.0.1");

	private static final Destination ENCRYPTED = Destination.at(DIALLING, 4711, 1).encrypting(true);

	@ParameterizedTest
	@CsvSource({ "900, -60000, true", "1100, -60000, false", "4900, 4000, true", "4900, 3800, false",
			"5100, 5000, false" })
	void shouldWaitForASecondOrWhileConnectionsBecomeLinks(long now, long admittedAt, boolean waits) {
		HeadStart headStart = new HeadStart(DIALLING::equals, () -> Duration.ofMillis(admittedAt).toNanos());
		assertThat(headStart.isBeingDialled(ENCRYPTED, 0, Duration.ofMillis(now).toNanos())).isEqualTo(waits);
	}

	@Test
	void shouldNotWaitForAnotherHostALinkInClearOrALostLink() {
		HeadStart headStart = new HeadStart(DIALLING::equals, () -> 0);
		assertThat(new Destination[] { Destination.at(IpLiteral.parse("10.0.0.2"), 4711, 1).encrypting(true),
				ENCRYPTED.encrypting(false), ENCRYPTED.known(true) })
			.noneMatch((destination) -> headStart.isBeingDialled(destination, 0, 0));
	}

}
