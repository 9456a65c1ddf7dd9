package io.macula.gossip.sample;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.test.AutoConfigureTestGossip;
import io.macula.gossip.test.GossipTestNetwork;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.test.json.JsonContent;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "server.address=127.0.0.1", "macula.gossip.node-name=self@127.0.0.1" })
@AutoConfigureTestGossip
class InstancesControllerTests {

	@Autowired
	private GossipTestNetwork network;

	@Autowired
	private GossipClusterService cluster;

	@Autowired
	private ApplicationAvailability availability;

	@LocalServerPort
	private int port;

	@BeforeEach
	void warmUp() {
		// The first calls can time out on a busy machine
		Awaitility.await().untilAsserted(() -> assertThat(calls()).extractingPath("$.problems").asArray().isEmpty());
	}

	@AfterEach
	void reset() {
		this.network.clear();
		setReady(true);
	}

	@Test
	void whenAloneShouldAnswerItsOwnCalls() {
		this.network.addInstance("billing", local(Loopback.freePort()));
		JsonContent calls = calls();
		assertThat(calls).extractingPath("$.service").isEqualTo("sample");
		assertThat(calls).extractingPath("$.ready").isEqualTo(true);
		assertThat(calls).extractingPath("$.instances[*].node").asArray().containsExactly("self@127.0.0.1");
		assertThat(calls).extractingPath("$.instances[0].answers").isEqualTo(2);
	}

	@Test
	void whenAnInstanceIsNotReadyShouldListItAndNotCallIt() {
		this.network.addInstance("sample", local(Loopback.freePort())).setReady(false);
		JsonContent calls = calls();
		assertThat(calls).extractingPath("$.instances[*].ready").asArray().containsExactly(false, true);
		assertThat(calls).extractingPath("$.instances[*].answers").asArray().containsExactly(0, 2);
		assertThat(calls).extractingPath("$.problems").asArray().isEmpty();
	}

	@Test
	void whenNoInstanceIsReadyShouldSaySoUntilOneIs() {
		assertThat(setReady(false)).isEqualTo(204);
		assertThat(this.availability.getReadinessState()).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
		JsonContent calls = calls();
		assertThat(calls).extractingPath("$.ready").isEqualTo(false);
		assertThat(calls).extractingPath("$.problems").asArray().containsExactly("No instance of 'sample' is ready.");
		setReady(true);
		assertThat(calls()).extractingPath("$.instances[0].answers").isEqualTo(2);
	}

	@Test
	void whenAnInstanceIsUnreachableShouldSaySoAndCallTheOthers() {
		this.network.addInstance("sample", local(Loopback.freePort()));
		JsonContent calls = calls();
		assertThat(calls).extractingPath("$.instances[*].answers").asArray().containsExactly(0, 2);
		assertThat(calls).extractingPath("$.problems")
			.asArray()
			.singleElement()
			.asString()
			.contains("http://sample", "not reachable");
	}

	@Test
	void whenAnInstanceIsFrozenShouldTimeOut() throws IOException {
		try (ServerSocket frozen = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"))) {
			this.network.addInstance("sample", local(frozen.getLocalPort()));
			assertThat(calls()).extractingPath("$.problems")
				.asArray()
				.singleElement()
				.asString()
				.contains("http://sample", "did not respond");
		}
	}

	@Test
	void whenTheRequestIsInvalidShouldKeepTheReadiness() {
		assertThat(post(MediaType.TEXT_PLAIN, "{\"ready\":false}")).isEqualTo(415);
		assertThat(post(MediaType.APPLICATION_FORM_URLENCODED, "ready=false")).isEqualTo(415);
		assertThat(post(MediaType.APPLICATION_JSON, "{}")).isEqualTo(400);
		assertThat(this.cluster.isReady()).isTrue();
	}

	@Test
	void whenTheNodeIsStoppedShouldRejectAReadinessChange() {
		this.cluster.stop();
		try {
			assertThat(setReady(false)).isEqualTo(409);
		}
		finally {
			this.cluster.start();
		}
	}

	private JsonContent calls() {
		return new JsonContent(String.valueOf(client().get().uri("/cluster/calls").retrieve().body(String.class)));
	}

	private int setReady(boolean ready) {
		return post(MediaType.APPLICATION_JSON, "{\"ready\":" + ready + "}");
	}

	private int post(MediaType type, String body) {
		return client().post()
			.uri("/cluster/readiness")
			.contentType(type)
			.body(body)
			.exchange((request, response) -> response.getStatusCode().value());
	}

	private RestClient client() {
		return RestClient.create(local(this.port));
	}

	private static URI local(int port) {
		return URI.create("http://127.0.0.1:" + port);
	}

}
