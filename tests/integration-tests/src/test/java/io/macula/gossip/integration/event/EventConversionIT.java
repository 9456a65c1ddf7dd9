package io.macula.gossip.integration.event;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipHandler;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventEnvelope;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.integration.fixture.Cluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for how cluster events are deserialized and matched to listeners.
 */
@ExtendWith(OutputCaptureExtension.class)
class EventConversionIT {

	private static final OrderPlaced ORDER = new OrderPlaced("o-1", 995);

	private final Cluster cluster = new Cluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void messagesShouldArriveIntactWhenInstancesUseDifferentJsonNamingStrategies() {
		ApplicationContext plain = this.cluster.start("orders", Listeners.class);
		ApplicationContext snake = this.cluster.start("orders", Listeners.class,
				"spring.jackson.property-naming-strategy=SNAKE_CASE");
		for (ApplicationContext sender : List.of(plain, snake)) {
			sender.getBean(ClusterEventPublisher.class).publish(ORDER);
			assertThat(sender.getBean(GossipClusterService.class)
				.getMessenger()
				.call(Cluster.name((sender != plain) ? plain : snake), "echo", ORDER, OrderPlaced.class)
				.join()).isEqualTo(ORDER);
		}
		awaitReceived(plain, ORDER, ORDER);
		awaitReceived(snake, ORDER, ORDER);
	}

	@Test
	void whenNoJsonFieldMatchesTheEventClassShouldReportTheEventAsUnreadable(CapturedOutput output) {
		ApplicationContext sender = this.cluster.start("orders", NoListeners.class);
		ApplicationContext receiver = this.cluster.start("orders", Listeners.class);
		for (Object event : List.of(new Unrelated("x"), ORDER, new Unrelated("y"), ORDER)) {
			sender.getBean(ClusterEventPublisher.class).publish(event);
		}
		awaitReceived(receiver, ORDER, ORDER);
		assertThat(Cluster.count(receiver, "events", "unreadable")).isEqualTo(2);
		assertThat(output.getOut()).containsPattern("WARN.*order-placed.*None of the JSON's fields");
	}

	@Test
	void genericEventShouldReachOnlyListenersWithAMatchingTypeArgument(CapturedOutput output) {
		ApplicationContext sender = this.cluster.start("orders", Listeners.class);
		ApplicationContext receiver = this.cluster.start("orders", Listeners.class);
		Stream.of("no listener", new Price(1), new Stock(2))
			.forEach((value) -> sender.getBean(ClusterEventPublisher.class).publish(new Changed<>(value)));
		awaitReceived(sender, new Price(1), new Stock(2));
		awaitReceived(receiver, new Price(1), new Stock(2));
		assertThat(output.getOut()).containsPattern("WARN.*changed<String>");
	}

	@Test
	void listenerInAChildContextShouldReceiveLocalAndRemoteEvents() {
		ApplicationContext sender = this.cluster.start("orders", NoListeners.class);
		ApplicationContext parent = this.cluster.start("orders", NoListeners.class);
		try (AnnotationConfigApplicationContext child = new AnnotationConfigApplicationContext()) {
			child.setParent(parent);
			child.register(ChildListener.class);
			child.refresh();
			parent.getBean(ClusterEventPublisher.class).publish(ORDER);
			sender.getBean(ClusterEventPublisher.class).publish(ORDER);
			Awaitility.await()
				.untilAsserted(
						() -> assertThat(child.getBean(ChildListener.class).received).containsExactly(ORDER, ORDER));
		}
	}

	private static void awaitReceived(ApplicationContext context, Object... events) {
		Awaitility.await()
			.untilAsserted(() -> assertThat(context.getBean(Listeners.class).received).containsExactly(events));
	}

	@ClusterEvent("order-placed")
	record OrderPlaced(String orderId, int totalCents) {
	}

	@ClusterEvent("order-placed")
	record Unrelated(String colour) {
	}

	record Price(int amount) {
	}

	record Stock(int amount) {
	}

	@ClusterEvent("changed")
	record Changed<T>(T value) implements ResolvableTypeProvider {

		@Override
		public ResolvableType getResolvableType() {
			return ResolvableType.forClassWithGenerics(Changed.class, this.value.getClass());
		}

	}

	@EnableAutoConfiguration
	static class NoListeners {

	}

	@EnableAutoConfiguration
	static class Listeners {

		private final List<Object> received = new CopyOnWriteArrayList<>();

		@EventListener
		void placed(OrderPlaced event) {
			this.received.add(event);
		}

		@EventListener
		void price(Changed<Price> event) {
			this.received.add(event.value());
		}

		@EventListener
		void stock(ClusterEventEnvelope<Changed<Stock>> envelope) {
			this.received.add(envelope.getPayload().value());
		}

		@GossipHandler("echo")
		OrderPlaced echo(OrderPlaced order) {
			return order;
		}

	}

	static class ChildListener {

		private final List<Object> received = new CopyOnWriteArrayList<>();

		@EventListener
		void placed(OrderPlaced event) {
			this.received.add(event);
		}

	}

}
