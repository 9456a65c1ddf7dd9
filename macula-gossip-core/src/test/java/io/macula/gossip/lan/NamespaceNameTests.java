package io.macula.gossip.lan;

import java.time.Duration;
import java.util.List;

import io.macula.gossip.AnnouncementResult;
import io.macula.gossip.fixture.ClusterView;
import io.macula.gossip.fixture.HostCluster;
import io.macula.gossip.fixture.JvmPeer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a node that uses the name of a live node on another host. The first node
 * stays up, and both nodes report the conflict.
 */
@Tag("timed")
@Tag("once")
@Timeout(60)
class NamespaceNameTests extends NamespaceFixture {

	NamespaceNameTests() {
		super(3, 2);
	}

	@Test
	void whenNameIsInUseOnAnotherHostShouldRefuseTheSecondNodeAndWarnBoth() throws Exception {
		JvmPeer owner = this.hosts.get(0);
		JvmPeer witness = this.hosts.get(1);
		try (JvmPeer twin = this.lan.start(3, "cluster=links", "name=" + owner.name("links"), "--", "cluster=heartbeat",
				"name=" + owner.name("heartbeat"), "port=15893", "mode=HEARTBEAT")) {
			Awaitility.await().atMost(Duration.ofSeconds(20)).until(twin::isReady);
			// Longer than silence lasts until it is judged
			ClusterView.assertNothingSeenFor(HostCluster.UNRESPONSIVE_WITHIN, this.links, this.heartbeat);
			assertThat(owner.count("links", AnnouncementResult.CONFLICT)).isPositive();
			assertThat(owner.count("heartbeat", AnnouncementResult.CONFLICT)).isPositive();
			assertThat(twin.count("links", AnnouncementResult.CONFLICT)).isPositive();
			assertThat(twin.count("heartbeat", AnnouncementResult.CONFLICT)).isPositive();
			assertThat(twin.up("links")).isEmpty();
			// Anybody can send datagrams: they change nobody's health
			assertThat(owner.status("links")).contains("health UP");
			assertThat(owner.status("heartbeat")).contains("health UP");
			assertThat(witness.status("links")).contains("health UP");
			assertThat(twin.status("links"))
				.anyMatch((line) -> line.matches("member .* DISCOVERED .*not_allowed.*another live node.*"));
			twin.stop();
			// Its farewell does not come from where the name is
			ClusterView.assertNothingSeenFor(Duration.ofSeconds(2), this.links, this.heartbeat);
		}
		assertThat(List.of(owner, witness)).allMatch(JvmPeer::isAlive);
	}

}
