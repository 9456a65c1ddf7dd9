package io.macula.gossip.hazelcast;

import java.io.IOException;
import java.time.Duration;

import com.hazelcast.core.HazelcastInstance;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.hazelcast.HazelcastDiscoveryIT.Application;
import io.macula.gossip.testing.FirstLink;
import io.macula.gossip.testing.FirstLink.Timing;
import io.macula.gossip.testing.Sidecars;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a new Hazelcast member joins a running one, whenever the first link comes.
 */
@Tag("slow")
class HazelcastFirstLinkContractIT {

	private static final String ENABLED = "macula.gossip.hazelcast.enabled=true";

	private final Cluster cluster = Cluster.onLoopback();

	private final Sidecars sidecars = new Sidecars();

	@BeforeAll
	static void stayOnThisMachine() {
		HazelcastDiscoveryIT.stayOnThisMachine();
	}

	@AfterEach
	void close() throws IOException {
		this.cluster.close();
		this.sidecars.close();
	}

	@ParameterizedTest
	@EnumSource
	void newMemberShouldNotFoundASecondCluster(Timing timing) throws IOException {
		GossipClusterService running = this.cluster
			.start("orders", Application.class, this.sidecars.node(ENABLED, "macula.gossip.interval=1s"))
			.getBean(GossipClusterService.class);
		try (FirstLink link = new FirstLink(timing, Duration.ofSeconds(1), () -> {
			this.sidecars.ready();
			Awaitility.await().until(() -> !running.getConnected().isEmpty());
		})) {
			ApplicationContext newcomer = this.cluster.start("orders",
					new SpringApplicationBuilder(Application.class).initializers(link), this.sidecars.node(ENABLED));
			assertThat(newcomer.getBean(HazelcastInstance.class).getCluster().getMembers()).hasSize(2);
			link.await();
		}
	}

}
