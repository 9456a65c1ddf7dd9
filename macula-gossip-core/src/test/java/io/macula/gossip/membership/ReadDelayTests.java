package io.macula.gossip.membership;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.NodeName;
import io.macula.gossip.net.IpLiteral;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that failure detection keeps its limits while announcements wait to be read.
 */
class ReadDelayTests {

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	private static final InetAddress HOST = IpLiteral.parse("10.0.0.1");

	private final MembershipSettings settings = new MembershipSettings(ConnectionMode.DISTRIBUTION, INTERVAL,
			FailureDetection.forInterval(INTERVAL), 1000);

	@ParameterizedTest
	@ValueSource(ints = { 2, 16, 100 })
	void silentNodeShouldBeDownAfterAPauseOfThreeSecondsAndWithinFive(int nodes) {
		List<Effect> effects = new ArrayList<>();
		Membership membership = new Membership(this.settings, new Random(1), effects::add, 0);
		for (int i = 0; i < nodes; i++) {
			NodeName name = NodeName.of("n" + i + "@host");
			membership.linkUp(name, HOST, false, false, 0);
			membership.announcementReceived(name, new InetSocketAddress(HOST, 40_000 + i), 0, 0);
		}
		long now = 0;
		while (effects.stream().noneMatch(Effect.Down.class::isInstance)) {
			now = Math.min(membership.nextDeadline(), now + INTERVAL.toNanos());
			membership.receiverPolled(now);
			membership.tick(now);
		}
		assertThat(Duration.ofNanos(now)).as("a pause that began just before an announcement")
			.isGreaterThan(INTERVAL.plusSeconds(3).plusNanos(this.settings.readDelayNanos(nodes)));
		assertThat(Duration.ofNanos(now + this.settings.readDelayNanos(nodes)))
			.as("a last announcement that was read late")
			.isLessThan(Duration.ofSeconds(5));
	}

}
