package io.macula.gossip.membership;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.NodeName;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Membership} when many nodes fall silent at once.
 */
class ManySuspectsTests {

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	@Test
	void fewSuspectedNodesShouldEachGetAllProbes() {
		assertThat(probesUntilAllAreDown(4)).isEqualTo(4 * probesUntilAllAreDown(1));
	}

	@Test
	void manySuspectedNodesShouldShareTheProbesAfterTheFirst() {
		assertThat(probesUntilAllAreDown(50)).isBetween(50L, 50 + probesUntilAllAreDown(4));
	}

	private static long probesUntilAllAreDown(int nodes) {
		List<Effect> effects = new ArrayList<>();
		Membership membership = new Membership(new MembershipSettings(ConnectionMode.DISTRIBUTION, INTERVAL,
				FailureDetection.forInterval(INTERVAL), 100), new Random(1), effects::add, 0);
		for (int i = 0; i < nodes; i++) {
			NodeName node = NodeName.of("n" + i + "@host");
			membership.linkUp(node, InetAddress.getLoopbackAddress(), true, false, 0);
			membership.metadataReceived(node, PublishedMetadata.NONE, 0);
		}
		for (long millis = 10; millis <= 5000; millis += 10) {
			membership.tick(Duration.ofMillis(millis).toNanos());
		}
		assertThat(effects).filteredOn(Effect.Down.class::isInstance).as("down within 5 s").hasSize(nodes);
		return effects.stream().filter((effect) -> effect instanceof Effect.Probe probe && probe.byDatagram()).count();
	}

}
