package io.macula.gossip.test;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventEnvelope;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.PublishResult;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for cluster events on the {@link GossipTestNetwork}.
 */
@SpringBootTest(classes = TestNetworkEventsTests.Application.class, properties = "spring.application.name=orders")
@AutoConfigureTestGossip
class TestNetworkEventsTests {

	@Autowired
	private GossipTestNetwork network;

	@Autowired
	private ClusterEventPublisher events;

	@Test
	void whenASimulatedNodePublishesShouldRunTheListenerBeforeReturning(@Autowired Application application) {
		GossipTestNode billing = this.network.join("billing");
		billing.publish(new PriceChanged("ACME", 42));
		assertThat(application.received).last().satisfies((envelope) -> {
			assertThat(envelope.getPayload()).isEqualTo(new PriceChanged("ACME", 42));
			assertThat(envelope.getSender()).isEqualTo(billing.name());
		});
		assertThat(this.network.publishedEvents()).isEmpty();
	}

	@Test
	void whenTheApplicationPublishesShouldRecordTheEventAndReportItAsDelivered() {
		GossipTestNode other = this.network.join("other", "orders", Map.of());
		this.network.join("billing", "billing", Map.of());
		PublishResult result = this.events.publish(new PriceChanged("ACME", 7)).join();
		assertThat(result).isEqualTo(new PublishResult(List.of(other.name()), List.of()));
		assertThat(this.network.publishedEvents()).containsExactly(new PriceChanged("ACME", 7));
		assertThat(other.received()).isEmpty();
	}

	@Test
	void whenANodeHasVanishedShouldReportItAsUnreachable() {
		GossipTestNode silent = this.network.join("silent", "orders", Map.of());
		GossipTestNode stopped = this.network.join("stopped", "orders", Map.of());
		silent.vanish();
		stopped.leave();
		assertThat(this.events.publish(new PriceChanged("ACME", 7)).join().unreachable())
			.containsExactly(silent.name());
	}

	@ClusterEvent("price-changed")
	record PriceChanged(String symbol, int cents) {
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		private final List<ClusterEventEnvelope<PriceChanged>> received = new CopyOnWriteArrayList<>();

		@EventListener
		void changed(ClusterEventEnvelope<PriceChanged> envelope) {
			this.received.add(envelope);
		}

	}

}
