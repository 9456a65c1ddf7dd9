package io.macula.gossip.test;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.beam.PhoenixListener;
import io.macula.gossip.beam.PhoenixMessage;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link GossipTestNetwork#deliverPhoenixBroadcast}.
 */
@SpringBootTest(classes = PhoenixBroadcastTests.Rooms.class, properties = "macula.gossip.phoenix.pubsub=Shop.PubSub")
@AutoConfigureTestGossip
class PhoenixBroadcastTests {

	@Test
	void broadcastShouldReachTheMatchingListenerBeforeTheCallReturns(@Autowired GossipTestNetwork network,
			@Autowired Rooms rooms) {
		network.deliverPhoenixBroadcast("orders:1", "said", "another topic");
		network.deliverPhoenixBroadcast("rooms:1", "left", "another event");
		network.deliverPhoenixBroadcast("rooms:1", "said", "hello");
		assertThat(rooms.received).containsExactly(new PhoenixMessage<>("rooms:1", "said", "hello"));
		assertThat(network.phoenixBroadcasts()).isEmpty();
	}

	@Test
	void whenPubSubIsNotConfiguredShouldNameTheProperty() {
		assertThatIllegalStateException()
			.isThrownBy(() -> new GossipTestNetwork().deliverPhoenixBroadcast("rooms:1", null, "hello"))
			.withMessageContaining("macula.gossip.phoenix.pubsub");
	}

	@EnableAutoConfiguration
	static class Rooms {

		private final List<PhoenixMessage<String>> received = new CopyOnWriteArrayList<>();

		@PhoenixListener(value = "rooms:*", event = "said")
		void said(PhoenixMessage<String> message) {
			this.received.add(message);
		}

	}

}
