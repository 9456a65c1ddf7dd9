package io.macula.gossip.contract.value;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;

import io.macula.gossip.CallException;
import io.macula.gossip.GossipMessageHandler;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventEnvelope;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.EventTarget;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;

/**
 * The ways in which a value travels to another instance.
 */
enum Route {

	EVENT {
		@Override
		Object send(Object value, Class<?> type, ApplicationContext sender, ApplicationContext receiver)
				throws InterruptedException {
			receiver.getBean(ClusterEventPublisher.class).register(type);
			receiver.getBean(ClusterEventPublisher.class).register(End.class);
			sender.getBean(ClusterEventPublisher.class).publish(value, RECEIVER);
			sender.getBean(ClusterEventPublisher.class).publish(new End(1), RECEIVER).join();
			BlockingQueue<Object> events = receiver.getBean(Application.class).events;
			Object first = events.take();
			if (first instanceof End) {
				return null;
			}
			events.take();
			return first;
		}
	},

	MESSAGE {
		@Override
		Object send(Object value, Class<?> type, ApplicationContext sender, ApplicationContext receiver) {
			AtomicReference<Object> received = new AtomicReference<>();
			call(sender, receiver, value, Object.class, (message) -> received.getAndSet(message.body(type)));
			return received.get();
		}
	},

	RESPONSE {
		@Override
		Object send(Object value, Class<?> type, ApplicationContext sender, ApplicationContext receiver) {
			return call(receiver, sender, "", type, (message) -> value);
		}
	};

	private static final EventTarget RECEIVER = EventTarget.application("receiver");

	/**
	 * Send a value to a receiver that expects the given type.
	 * @return the received value, or {@code null} if the receiver cannot deserialize it
	 * @throws IllegalArgumentException if the sender cannot serialize the value
	 */
	abstract Object send(Object value, Class<?> type, ApplicationContext sender, ApplicationContext receiver)
			throws InterruptedException;

	private static Object call(ApplicationContext from, ApplicationContext to, Object request, Class<?> response,
			GossipMessageHandler handler) {
		String name = UUID.randomUUID().toString();
		Cluster.service(to).getMessenger().register(name, handler);
		try {
			return Cluster.service(from)
				.getMessenger()
				.call(Cluster.service(to).getNodeName(), name, request, response, Duration.ofMinutes(1))
				.join();
		}
		catch (CompletionException ex) {
			return switch (((CallException) ex.getCause()).getReason()) {
				case REQUEST_UNREADABLE, ANSWER_UNREADABLE -> null;
				case HANDLER_FAILED -> throw new IllegalArgumentException(ex);
				default -> throw ex;
			};
		}
	}

	/**
	 * A marker event that is sent after each event under test. If the marker is the first
	 * to arrive, the event under test was lost.
	 */
	@ClusterEvent("end")
	record End(int number) {
	}

	@EnableAutoConfiguration
	static class Application {

		private final BlockingQueue<Object> events = new LinkedBlockingQueue<>();

		@EventListener
		void received(ClusterEventEnvelope<?> event) {
			this.events.add(event.getPayload());
		}

	}

}
