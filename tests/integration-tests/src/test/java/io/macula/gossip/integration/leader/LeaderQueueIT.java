package io.macula.gossip.integration.leader;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.leader.LeadershipRevokedEvent;
import io.macula.gossip.testing.Candidates;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests the recipe in {@code docs/leader.md} for consuming a queue only on the leader,
 * with an embedded broker.
 */
@Tag("slow")
class LeaderQueueIT {

	private static final ActiveMQConnectionFactory CONNECTIONS = new ActiveMQConnectionFactory(
			"vm://localhost?create=false");

	private static final String ENABLED = "macula.gossip.leader.enabled=true";

	private final BrokerService broker = new BrokerService();

	private final Cluster cluster = new Cluster();

	@BeforeEach
	void start() throws Exception {
		this.broker.setPersistent(false);
		this.broker.setUseJmx(false);
		this.broker.start();
	}

	@AfterEach
	void close() throws Exception {
		this.cluster.close();
		this.broker.stop();
	}

	@Test
	void leaderChangesShouldLoseNoQueueMessages() {
		ApplicationContext first = this.cluster.start("orders", Orders.class, ENABLED);
		Awaitility.await().until(first.getBean(Leadership.class)::isLeader);
		ConfigurableApplicationContext second = this.cluster.start("orders", Orders.class, ENABLED);
		List<Integer> here = first.getBean(Orders.class).received;
		List<Integer> there = second.getBean(Orders.class).received;
		List<Integer> sent = new ArrayList<>();
		sendUntil(sent, () -> here.size() >= 50);
		assertThat(there).isEmpty();

		Candidates.awaitQueued(second.getBean(Leadership.class));
		first.getBean(Leadership.class).yield();
		sendUntil(sent, () -> there.size() >= 50);
		Awaitility.await().until(() -> here.size() + there.size() == sent.size());

		int before = here.size();
		CompletableFuture<Void> closed = CompletableFuture.runAsync(second::close);
		sendUntil(sent, () -> closed.isDone() && here.size() > before);
		Awaitility.await()
			.untilAsserted(() -> assertThat(Stream.concat(here.stream(), there.stream()))
				.containsExactlyInAnyOrderElementsOf(sent));
	}

	@Test
	void jmsListenerThatIsLeaderOnlyShouldBeRefused() {
		assertThatException().isThrownBy(() -> this.cluster.start("orders", Skipping.class, ENABLED))
			.withStackTraceContaining("skip(int)")
			.withStackTraceContaining("container");
	}

	private static void sendUntil(List<Integer> sent, BooleanSupplier done) {
		// The JMS listener must not delay a change of leader. The 10 s limit keeps the
		// test from passing merely because the 20 s handover timeout expired.
		Awaitility.await().atMost(Duration.ofSeconds(10)).pollInterval(Duration.ofMillis(10)).until(() -> {
			new JmsTemplate(CONNECTIONS).convertAndSend("orders", sent.size());
			sent.add(sent.size());
			return done.getAsBoolean();
		});
	}

	@EnableAutoConfiguration
	@EnableJms
	@Import(OrderConsumption.class)
	static class Orders {

		private final List<Integer> received = new CopyOnWriteArrayList<>();

		/**
		 * Create a factory whose listener containers do not start automatically, as
		 * Spring Boot does with {@code spring.jms.listener.auto-startup=false}.
		 */
		@Bean
		static DefaultJmsListenerContainerFactory jmsListenerContainerFactory() {
			DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
			factory.setConnectionFactory(CONNECTIONS);
			factory.setSessionTransacted(true);
			factory.setAutoStartup(false);
			return factory;
		}

		@JmsListener(id = "orders", destination = "orders")
		void receive(int order) {
			this.received.add(order);
		}

	}

	static class Skipping extends Orders {

		@LeaderOnly
		@JmsListener(destination = "returns")
		@JmsListener(destination = "refunds")
		void skip(int order) {
		}

	}

	static class OrderConsumption {

		private final JmsListenerEndpointRegistry listeners;

		OrderConsumption(JmsListenerEndpointRegistry listeners) {
			this.listeners = listeners;
		}

		@EventListener(LeadershipGrantedEvent.class)
		void start() {
			this.listeners.getListenerContainer("orders").start();
		}

		@EventListener(LeadershipRevokedEvent.class)
		void stop() {
			DefaultMessageListenerContainer container = (DefaultMessageListenerContainer) this.listeners
				.getListenerContainer("orders");
			container.shutdown();
			container.initialize();
		}

	}

}
