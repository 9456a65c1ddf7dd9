package io.macula.gossip.cluster;

import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.fixture.TestCluster;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the log messages make sense to a user who does not know Erlang.
 */
@ExtendWith(OutputCaptureExtension.class)
class LogMessagesTests {

	private final TestCluster cluster = new TestCluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void startAndStopLogsShouldExplainEpmdAndMentionNoCookieOrDownNode(CapturedOutput output) {
		GossipClusterService first = node("a", "hush");
		GossipClusterService second = node("b", "hush");
		this.cluster.startAndAwaitFullMesh();
		first.stop();
		assertThat(output.getOut().lines().filter((line) -> line.contains("INFO") || line.contains("WARN")))
			.anyMatch((line) -> line.contains("joined as a@127.0.0.1") && line.contains("secret"))
			.anyMatch((line) -> line.contains("this node has left"))
			.noneMatch((line) -> line.contains(second.getNodeName() + " is down"))
			.noneMatch((line) -> line.contains("cookie"))
			.noneMatch((line) -> line.contains("EPMD"));
	}

	@ParameterizedTest
	@EnumSource
	void firstLineShouldNameThePortsInUse(ConnectionMode mode, CapturedOutput output) {
		int port = Loopback.freePort();
		this.cluster
			.node("a@127.0.0.1", (builder) -> builder.connectionMode(mode).links((links) -> links.setPort(port)))
			.start();
		assertThat(output.getOut()).containsPattern("joined as .* UDP 230.1.1.251:%d every \\d+ ms%s\\. "
			.formatted(this.cluster.port(), (mode == ConnectionMode.DISTRIBUTION) ? ", TCP " + port : ""));
	}

	@Test
	void bothNodesShouldLogAWarningWhenOnlyOneNodeHasASecret(CapturedOutput output) {
		GossipClusterService closed = node("a", "hush");
		GossipClusterService open = node("b", null);
		closed.start();
		open.start();
		Awaitility.await().untilAsserted(() -> {
			assertThat(output.getOut())
				.containsPattern("WARN.*Cluster 'default': Cannot link with a@127.0.0.1.*has no secret");
			assertThat(open.explain(closed.getNodeName())).asString().contains("macula.gossip.secret");
			assertThat(output.getOut()).containsPattern("WARN.*Cluster 'default': Refused.*macula.gossip.secret there");
		});
		assertThat(output.getOut()).doesNotContain("cookies differ");
	}

	private GossipClusterService node(String name, String secret) {
		return this.cluster.node(name + "@127.0.0.1",
				(builder) -> builder.connectionMode(ConnectionMode.DISTRIBUTION).secret(secret));
	}

}
