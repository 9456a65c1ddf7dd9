package io.macula.gossip.service.diagnostics;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;

import io.macula.gossip.NodeName;
import io.macula.gossip.NodeState;
import io.macula.gossip.fixture.TestSettings;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.MembershipView;
import io.macula.gossip.membership.PublishedMetadata;
import io.macula.gossip.net.IpLiteral;
import io.macula.gossip.service.config.GossipSettings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link MulticastOutage}, with intervals that are too long for real time.
 */
class MulticastOutageTests {

	private static final NodeName MEMBER = NodeName.of("slow@10.77.0.2");

	private static final InetAddress ADDRESS = IpLiteral.parse("10.77.0.2");

	private final GossipSettings settings = TestSettings.of("230.1.1.251", null);

	private final MulticastOutage outage = new MulticastOutage(this.settings, (address) -> false);

	private final MembershipView members = mock();

	@ParameterizedTest
	@ValueSource(ints = { 30, 90 })
	void shouldWarnOnlyAfterFourOfTheMembersOwnIntervals(int seconds) {
		Duration interval = Duration.ofSeconds(seconds);
		given(this.members.member(MEMBER)).willReturn(new Member(MEMBER, NodeState.CONNECTED, ADDRESS,
				TestSettings.PORT, 0, 0L, 0, null, new PublishedMetadata(null, Map.of())));
		for (int i = 0; i < 5; i++) {
			this.outage.announced(MEMBER, ADDRESS, true, interval.multipliedBy(i).toNanos());
		}
		staySilent(interval.multipliedBy(4).minus(this.settings.interval()));
		assertThat(this.outage.warning()).isNull();
		staySilent(this.settings.interval());
		assertThat(this.outage.warning()).contains("no longer arrives", MEMBER.value());
	}

	private void staySilent(Duration time) {
		for (long i = 0; i < time.dividedBy(this.settings.interval()); i++) {
			this.outage.review(this.members, (node) -> true, this.settings.interval().toNanos());
		}
	}

}
