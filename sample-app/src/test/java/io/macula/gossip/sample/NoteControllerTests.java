package io.macula.gossip.sample;

import java.util.Map;

import io.macula.gossip.test.AutoConfigureTestGossip;
import io.macula.gossip.test.GossipTestNetwork;
import io.macula.gossip.test.GossipTestNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link NoteController}.
 */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "server.address=127.0.0.1", "macula.gossip.node-name=self@127.0.0.1" })
@AutoConfigureTestGossip
class NoteControllerTests {

	@Autowired
	private GossipTestNetwork network;

	@Autowired
	private NoteController controller;

	@LocalServerPort
	private int port;

	@AfterEach
	void reset() {
		this.network.clear();
	}

	@Test
	void whenNoteIsPostedShouldPublishIt() {
		assertThat(post(MediaType.APPLICATION_JSON, "{\"text\":\"Hello\"}")).isEqualTo(202);
		assertThat(this.network.publishedEvents()).containsExactly(new NoteController.Note("Hello"));
	}

	@Test
	void whenOtherInstancePublishesShouldListTheLastTenNotes() {
		GossipTestNode other = this.network.join("other@127.0.0.1", "sample", Map.of());
		for (int i = 1; i <= 11; i++) {
			other.publish(new NoteController.Note("Note " + i));
		}
		assertThat(this.controller.notes()).hasSize(10)
			.startsWith(new NoteController.ReceivedNote("other@127.0.0.1", "Note 11"));
	}

	@Test
	void whenRequestIsInvalidShouldPublishNothing() {
		assertThat(post(MediaType.TEXT_PLAIN, "{\"text\":\"Hello\"}")).isEqualTo(415);
		assertThat(post(MediaType.APPLICATION_JSON, "{}")).isEqualTo(400);
		assertThat(post(MediaType.APPLICATION_JSON, "{\"text\":\"" + "x".repeat(201) + "\"}")).isEqualTo(400);
		assertThat(this.network.publishedEvents()).isEmpty();
	}

	private int post(MediaType type, String body) {
		return RestClient.create("http://127.0.0.1:" + this.port)
			.post()
			.uri("/cluster/notes")
			.contentType(type)
			.body(body)
			.exchange((request, response) -> response.getStatusCode().value());
	}

}
