package io.macula.gossip.sample;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

import io.macula.gossip.test.AutoConfigureTestGossip;
import io.macula.gossip.test.GossipTestNetwork;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.test.util.TestSocketUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CallController}.
 */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "server.address=127.0.0.1", "macula.gossip.node-name=self@127.0.0.1" })
@AutoConfigureTestGossip
class CallControllerTests {

	@Autowired
	private GossipTestNetwork network;

	@Autowired
	private CallController controller;

	@BeforeEach
	void warmUp() {
		// The first calls can time out on a busy machine
		Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> this.controller.calls().problems().isEmpty());
	}

	@AfterEach
	void reset() {
		this.network.clear();
	}

	@Test
	void whenOtherInstanceIsNotReadyShouldCallOnlyItself() {
		this.network.addInstance("sample", local(TestSocketUtils.findAvailableTcpPort())).setReady(false);
		assertThat(this.controller.calls())
			.isEqualTo(new CallController.Calls("sample", 4, Map.of("self@127.0.0.1", 4), Set.of()));
	}

	@Test
	void whenOtherInstanceIsUnreachableShouldReportItAndContinue() {
		this.network.addInstance("sample", local(TestSocketUtils.findAvailableTcpPort()));
		CallController.Calls calls = this.controller.calls();
		assertThat(calls.responses()).isEqualTo(Map.of("self@127.0.0.1", 2));
		assertThat(calls.problems()).singleElement().asString().startsWith("A call to http://sample failed");
	}

	@Test
	void whenOtherInstanceIsFrozenShouldTimeOut() throws IOException {
		try (ServerSocket frozen = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"))) {
			this.network.addInstance("sample", local(frozen.getLocalPort()));
			assertThat(this.controller.calls().problems()).first().asString().contains("Timeout");
		}
	}

	private static URI local(int port) {
		return URI.create("http://127.0.0.1:" + port);
	}

}
