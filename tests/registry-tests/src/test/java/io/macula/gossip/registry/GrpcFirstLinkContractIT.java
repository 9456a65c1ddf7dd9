package io.macula.gossip.registry;

import java.io.IOException;
import java.time.Duration;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.registry.GrpcIT.EagerClient;
import io.macula.gossip.registry.GrpcIT.Server;
import io.macula.gossip.testing.FirstLink;
import io.macula.gossip.testing.FirstLink.Timing;
import io.macula.gossip.testing.LoopbackApplications;
import io.macula.gossip.testing.Sidecars;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.builder.SpringApplicationBuilder;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a gRPC call during start-up reaches a running server, whenever the first
 * link comes.
 */
@Tag("slow")
class GrpcFirstLinkContractIT {

	private static final String NO_WEB = "spring.main.web-application-type=none";

	private final LoopbackApplications instances = new LoopbackApplications();

	private final Sidecars sidecars = new Sidecars();

	@AfterEach
	void close() throws IOException {
		this.instances.close();
		this.sidecars.close();
	}

	@ParameterizedTest
	@EnumSource
	void callDuringStartUpShouldWaitForTheServer(Timing timing) throws IOException {
		GossipClusterService server = this.instances
			.start("orders", Server.class, this.sidecars.node(NO_WEB, "label=running", "macula.gossip.interval=1s"))
			.getBean(GossipClusterService.class);
		try (FirstLink link = new FirstLink(timing, Duration.ofSeconds(1), () -> {
			this.sidecars.ready();
			Awaitility.await().until(() -> !server.getConnected().isEmpty());
		})) {
			EagerClient client = this.instances
				.start("caller", new SpringApplicationBuilder(EagerClient.class).initializers(link),
						this.sidecars.node(NO_WEB))
				.getBean(EagerClient.class);
			link.await();
			assertThat(client.first).isEqualTo("running");
		}
	}

}
