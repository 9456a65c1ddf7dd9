package io.macula.gossip.messaging;

import java.util.concurrent.CompletableFuture;

import io.macula.gossip.CallException;
import io.macula.gossip.ConnectionMode;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessage;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.NodeName;
import io.macula.gossip.fixture.TestCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for messages and calls that a node sends to itself.
 */
class LocalMessageTests {

	private final TestCluster cluster = new TestCluster();

	private final GossipClusterService node = this.cluster.node("a@127.0.0.1",
			(builder) -> builder.connectionMode(ConnectionMode.DISTRIBUTION));

	private final GossipMessenger messenger = this.node.getMessenger();

	private final NodeName self = NodeName.of("a@127.0.0.1");

	@BeforeEach
	void start() {
		this.node.start();
	}

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void localCallShouldReturnACopyInsteadOfTheOriginalObject() {
		byte[] large = new byte[3_000_000];
		this.messenger.register("echo", GossipMessage::body);
		for (int start = 0; start < 2; start++) {
			assertThat(this.messenger.call(this.self, "echo", large, byte[].class).join()).isEqualTo(large)
				.isNotSameAs(large);
			assertThat(this.node.getNodes()).isEmpty();
			this.node.stop();
			this.node.start();
		}
	}

	@Test
	void messageToTheLocalNodeShouldBeHandledOnAHandlerThread() {
		CompletableFuture<String> handled = new CompletableFuture<>();
		this.messenger.register("log",
				(message) -> handled.complete(message.node() + " " + Thread.currentThread().getName()));
		assertThat(this.messenger.send(this.self, "log", 1)).isTrue();
		assertThat(handled.join()).startsWith("a@127.0.0.1 gossip-default-handler");
	}

	@Test
	void whenLocalCallFailsShouldReportTheSameReasonAsARemoteCall() {
		this.messenger.register("divide", (message) -> 1 / message.body(Integer.class));
		assertThat(reason("absent", 1)).isEqualTo(CallException.Reason.NO_PROCESS);
		assertThat(reason("divide", 0)).isEqualTo(CallException.Reason.HANDLER_FAILED);
		assertThat(reason("divide", "text")).isEqualTo(CallException.Reason.REQUEST_UNREADABLE);
	}

	private CallException.Reason reason(String process, Object request) {
		return this.messenger.call(this.self, process, request, Integer.class)
			.handle((response, failure) -> ((CallException) failure).getReason())
			.join();
	}

}
