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
 * Tests for two nodes on different hosts that use the same name. The node that started
 * first stays up, and both nodes report the conflict.
 */
@Tag("slow")
@Tag("timed")
@Timeout(60)
class NamespaceNameIT extends NamespaceFixture {

	NamespaceNameIT() {
		super(3, 2);
	}

	@Test
	void clusterShouldRefuseANewNodeWhoseNameIsAlreadyInUse() throws Exception {
		JvmPeer owner = this.hosts.get(0);
		JvmPeer witness = this.hosts.get(1);
		try (JvmPeer duplicate = this.lan.start(3, "cluster=links", "name=" + owner.name("links"), "--",
				"cluster=heartbeat", "name=" + owner.name("heartbeat"), "port=15893", "mode=HEARTBEAT")) {
			Awaitility.await().atMost(Duration.ofSeconds(20)).until(duplicate::isReady);
			// Wait longer than the failure detection time
			ClusterView.assertNothingSeenFor(HostCluster.UNRESPONSIVE_WITHIN, this.links, this.heartbeat);
			assertThat(owner.count("links", AnnouncementResult.CONFLICT)).isPositive();
			assertThat(owner.count("heartbeat", AnnouncementResult.CONFLICT)).isPositive();
			assertThat(duplicate.count("links", AnnouncementResult.CONFLICT)).isPositive();
			assertThat(duplicate.count("heartbeat", AnnouncementResult.CONFLICT)).isPositive();
			assertThat(duplicate.up("links")).isEmpty();
			// A name conflict must not affect the health status. Otherwise any host could
			// make a node unhealthy by announcing that node's name.
			assertThat(owner.status("links")).contains("health UP");
			assertThat(owner.status("heartbeat")).contains("health UP");
			assertThat(witness.status("links")).contains("health UP");
			assertThat(duplicate.status("links"))
				.anyMatch((line) -> line.matches("member .* DISCOVERED .*not_allowed.*another live node.*"));
			duplicate.stop();
			// The stopped duplicate sends a leave message with the original node's name.
			// The original node must stay up, because the message is not from its
			// address.
			ClusterView.assertNothingSeenFor(Duration.ofSeconds(2), this.links, this.heartbeat);
		}
		assertThat(List.of(owner, witness)).allMatch(JvmPeer::isAlive);
	}

}
