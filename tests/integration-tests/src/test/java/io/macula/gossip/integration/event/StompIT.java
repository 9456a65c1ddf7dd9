package io.macula.gossip.integration.event;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.testing.Project;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.messaging.simp.stomp.StompHeaders;
import org.springframework.messaging.simp.stomp.StompSession;
import org.springframework.messaging.simp.stomp.StompSessionHandlerAdapter;
import org.springframework.stereotype.Component;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.messaging.WebSocketStompClient;
import org.springframework.web.socket.server.support.DefaultHandshakeHandler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the STOMP recipe in {@code docs/events.md}, with clients on two instances.
 */
@Tag("slow")
class StompIT {

	private final Cluster cluster = new Cluster();

	private final List<StompSession> sessions = new ArrayList<>();

	@AfterEach
	void close() {
		this.sessions.forEach(StompSession::disconnect);
		this.cluster.close();
	}

	@Test
	void pushEventShouldReachTopicSubscribersAndUsersOnBothInstances() {
		ApplicationContext first = start();
		List<String> ann = connect(first, "ann");
		List<String> bob = connect(start(), "bob");
		ClusterEventPublisher events = first.getBean(ClusterEventPublisher.class);
		events.publish(new Push("bob", "/queue/orders", Map.of("id", 1)));
		events.publish(new Push("ann", "/queue/orders", Map.of("id", 2)));
		events.publish(new Push(null, "/topic/prices", Map.of("cents", 3)));
		Awaitility.await().untilAsserted(() -> {
			assertThat(bob).containsExactlyInAnyOrder("{\"id\":1}", "{\"cents\":3}");
			assertThat(ann).containsExactlyInAnyOrder("{\"id\":2}", "{\"cents\":3}");
		});
	}

	@Test
	void webSocketExampleInTheManualShouldMatchTheTestedCode() throws Exception {
		String source = Files
			.readString(Project.ROOT
				.resolve("tests/integration-tests/src/test/java/io/macula/gossip/integration/event/StompIT.java"))
			.replace("static class", "class");
		String recipe = Files.readString(Project.ROOT.resolve("docs/events.md")).split("## WebSockets")[1]
			.split("```")[1];
		assertThat(source).containsIgnoringWhitespaces(recipe.substring("java".length()));
	}

	private ApplicationContext start() {
		return this.cluster.start("orders", Broker.class, "spring.main.web-application-type=servlet");
	}

	private List<String> connect(ApplicationContext instance, String user) {
		List<String> received = new CopyOnWriteArrayList<>();
		StompSessionHandlerAdapter handler = new StompSessionHandlerAdapter() {

			@Override
			public Class<?> getPayloadType(StompHeaders headers) {
				return byte[].class;
			}

			@Override
			public void handleFrame(StompHeaders headers, Object payload) {
				received.add(new String((byte[]) payload, StandardCharsets.UTF_8));
			}

		};
		StompSession session = new WebSocketStompClient(new StandardWebSocketClient())
			.connectAsync("ws://127.0.0.1:{port}/stomp?{user}", handler,
					instance.getEnvironment().getProperty("local.server.port"), user)
			.join();
		this.sessions.add(session);
		session.subscribe("/user/queue/orders", handler);
		session.subscribe("/topic/prices", handler);
		// Spring's simple broker does not confirm subscriptions, but it handles a
		// session's frames in order. When the following message arrives, both
		// subscriptions are therefore active.
		session.send("/topic/prices", "subscribed".getBytes(StandardCharsets.UTF_8));
		Awaitility.await().until(() -> received.remove("subscribed"));
		return received;
	}

	@ClusterEvent("stomp-push")
	record Push(String user, String destination, Object payload) {
	}

	@Component
	static class Pushes {

		@Autowired
		SimpMessagingTemplate stomp;

		@EventListener
		void push(Push push) {
			if (push.user() != null) {
				this.stomp.convertAndSendToUser(push.user(), push.destination(), push.payload());
			}
			else {
				this.stomp.convertAndSend(push.destination(), push.payload());
			}
		}

	}

	@EnableAutoConfiguration
	@EnableWebSocketMessageBroker
	@Import(Pushes.class)
	static class Broker implements WebSocketMessageBrokerConfigurer {

		@Override
		public void configureMessageBroker(MessageBrokerRegistry registry) {
			registry.enableSimpleBroker("/topic", "/queue");
		}

		@Override
		public void registerStompEndpoints(StompEndpointRegistry registry) {
			registry.setPreserveReceiveOrder(true);
			registry.addEndpoint("/stomp").setHandshakeHandler(new DefaultHandshakeHandler() {

				@Override
				protected Principal determineUser(ServerHttpRequest request, WebSocketHandler handler,
						Map<String, Object> attributes) {
					return request.getURI()::getQuery;
				}

			});
		}

	}

}
