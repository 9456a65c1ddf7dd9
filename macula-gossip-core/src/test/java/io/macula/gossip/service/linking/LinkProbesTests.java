package io.macula.gossip.service.linking;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Random;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.membership.FailureDetection;
import io.macula.gossip.membership.Membership;
import io.macula.gossip.membership.MembershipSettings;
import io.macula.gossip.membership.MembershipView;
import io.macula.gossip.net.IpLiteral;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link LinkProbes}, with a link that delivers nothing.
 */
class LinkProbesTests {

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	private static final Duration LIMIT = Duration.ofMinutes(1);

	private static final NodeName A = NodeName.of("a@host");

	private static final InetSocketAddress SOURCE = new InetSocketAddress(IpLiteral.parse("10.0.0.1"), 40001);

	private final MembershipSettings settings = new MembershipSettings(ConnectionMode.DISTRIBUTION, INTERVAL,
			FailureDetection.forInterval(INTERVAL), 10);

	@Test
	void whenAnnouncementsAreOnTimeShouldFailWithinFifteenSeconds() {
		assertThat(timeToFail(INTERVAL)).isBetween(Duration.ofSeconds(8), Duration.ofSeconds(15));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1900, 2500, 4000 })
	void whenAnOverloadDelaysTheAnnouncementsShouldFailOnlyAfterThirtySeconds(int gapMillis) {
		assertThat(timeToFail(Duration.ofMillis(gapMillis))).isBetween(Duration.ofSeconds(30), Duration.ofSeconds(45));
	}

	@Test
	void whenNoAnnouncementArrivesShouldLeaveTheLinkToTheFailureDetection() {
		assertThat(timeToFail(LIMIT)).isEqualTo(LIMIT);
	}

	private Duration timeToFail(Duration announcesEvery) {
		LinkLayer links = mock();
		given(links.tick(A)).willReturn(true);
		LinkProbes probes = new LinkProbes(links, this.settings);
		Membership membership = new Membership(this.settings, new Random(1), (effect) -> {
		}, 0);
		MembershipView view = membership.view();
		for (Duration time = Duration.ZERO; time.compareTo(LIMIT) < 0; time = time.plusMillis(100)) {
			long now = time.toNanos();
			if (now % announcesEvery.toNanos() == 0) {
				membership.announcementReceived(A, SOURCE, 0, now);
			}
			if (now % INTERVAL.toNanos() == 0
					&& probes.review(view.member(A), view, time, now) == LinkProbes.Stage.FAILED) {
				return time;
			}
		}
		return LIMIT;
	}

}
