package io.macula.gossip.membership;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.NodeName;
import io.macula.gossip.net.IpLiteral;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Membership}. If a link closes without a leave message, the node at its
 * other end is redialled immediately.
 */
class RedialTests {

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	private static final NodeName A = NodeName.of("a@host");

	private static final InetSocketAddress SOURCE = new InetSocketAddress(IpLiteral.parse("10.0.0.1"), 40001);

	private final List<Effect> effects = new ArrayList<>();

	private final Membership membership = new Membership(
			new MembershipSettings(ConnectionMode.DISTRIBUTION, INTERVAL, FailureDetection.forInterval(INTERVAL), 10),
			new Random(1), this.effects::add, 0);

	private long now;

	@Test
	void nodeShouldBeRedialledImmediatelyWhenAStableLinkCloses() {
		for (int reset = 0; reset < 3; reset++) {
			link(true, 1000);
			this.membership.linkDown(A, "reset", this.now);
			assertThat(millisToNextDial()).isLessThanOrEqualTo(20);
		}
	}

	@Test
	void whenLinksKeepClosingSoonAfterOpeningShouldBackOffBetweenRedials() {
		link(true, 1000);
		this.membership.linkDown(A, "reset", this.now);
		millisToNextDial();
		for (int close = 0; close < 3; close++) {
			link(true, 10);
			this.membership.linkDown(A, "closed", this.now);
			assertThat(millisToNextDial()).isBetween(750L, 1510L);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void whenImmediateRedialFailsShouldNotIncreaseBackOff(boolean unanswered) {
		link(true, 1000);
		this.membership.linkDown(A, "reset", this.now);
		millisToNextDial();
		if (unanswered) {
			this.membership.connectRefused(A, "no response", this.now);
		}
		else {
			this.membership.connectFailed(A, "refused", this.now);
		}
		assertThat(millisToNextDial()).isBetween(730L, 1490L);
		assertThat(this.effects).filteredOn(Effect.Connect.class::isInstance)
			.singleElement()
			.extracting("linkPort")
			.isEqualTo(4711);
	}

	@Test
	void nodeThatLeftShouldBeRedialledLaterInCaseItRestartsWithoutMulticast() {
		link(true, 1000);
		this.membership.linkLeft(A, "left", this.now);
		assertThat(millisToNextDial()).isBetween(750L, 1510L);
	}

	@Test
	void remoteShellThatDisconnectedShouldNotBeRedialledImmediately() {
		link(false, 1000);
		this.membership.linkDown(A, "closed", this.now);
		assertThat(millisToNextDial()).isBetween(750L, 1510L);
	}

	private void link(boolean jvm, long millis) {
		this.membership.announcementReceived(A, SOURCE, 4711, this.now);
		this.membership.linkUp(A, SOURCE.getAddress(), jvm, false, this.now);
		this.membership.metadataReceived(A, PublishedMetadata.NONE, this.now);
		this.now += Duration.ofMillis(millis).toNanos();
	}

	private long millisToNextDial() {
		this.effects.clear();
		long millis = 0;
		while (millis < 10_000 && this.effects.stream().noneMatch(Effect.Connect.class::isInstance)) {
			millis += 10;
			this.now += Duration.ofMillis(10).toNanos();
			this.membership.tick(this.now);
		}
		return millis;
	}

}
