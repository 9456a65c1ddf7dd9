package io.macula.gossip.autoconfigure.lifecycle;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipEvent;
import io.macula.gossip.GossipListener;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the delivery of membership events in a hierarchy of application contexts.
 */
class ContextTreeTests {

	private final int port = Loopback.freePort();

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
		.withPropertyValues("macula.gossip.interfaces=127.0.0.1", "macula.gossip.port=" + this.port,
				"macula.gossip.ttl=0", "macula.gossip.connection-mode=heartbeat", "macula.gossip.interval=200ms");

	@Test
	void everyContextInHierarchyShouldReceiveEachEventOnce() {
		try (AnnotationConfigApplicationContext parent = context(null)) {
			this.contextRunner.withParent(parent).withUserConfiguration(Listeners.class).run((context) -> {
				try (AnnotationConfigApplicationContext child = context(context.getSourceApplicationContext());
						AnnotationConfigApplicationContext grandchild = context(child)) {
					whileSecondNodeIsUp(() -> {
						Listeners last = grandchild.getBean(Listeners.class);
						Awaitility.await().until(() -> !last.fromGossipListener.isEmpty());
					});
					for (ApplicationContext each : List.of(parent, context, child, grandchild)) {
						assertThat(each.getBean(Listeners.class).fromEventListener)
							.containsExactly(NodeName.of("second@127.0.0.1"));
					}
					// The GossipListener bean in 'parent' is not checked. It receives no
					// events, because a bean with the same name in 'context' hides it.
					for (ApplicationContext each : List.of(context, child, grandchild)) {
						assertThat(each.getBean(Listeners.class).fromGossipListener)
							.containsExactly(NodeName.of("second@127.0.0.1"));
					}
				}
			});
		}
	}

	@Test
	void listenerShouldReceiveEventsWhenItExistsOnlyInTheParentContext() {
		try (AnnotationConfigApplicationContext parent = context(null)) {
			this.contextRunner.withParent(parent)
				.run((context) -> whileSecondNodeIsUp(() -> Awaitility.await()
					.until(() -> !parent.getBean(Listeners.class).fromGossipListener.isEmpty())));
		}
	}

	@Test
	void whenListenerInChildContextIsPrototypeScopedShouldDeliverEachEventOnce() {
		this.contextRunner.run((context) -> {
			try (AnnotationConfigApplicationContext child = context(context.getSourceApplicationContext(),
					ScopedListener.class)) {
				ScopedListener.received.clear();
				whileSecondNodeIsUp(() -> Awaitility.await().until(() -> !ScopedListener.received.isEmpty()));
				Awaitility.await().until(() -> ScopedListener.received.contains(GossipEvent.Kind.DOWN));
				assertThat(ScopedListener.received).startsWith(GossipEvent.Kind.UP, GossipEvent.Kind.DOWN);
			}
		});
	}

	@Test
	void whenChildContextIsClosedShouldDeliverNoEventsToIt() {
		this.contextRunner.withUserConfiguration(Listeners.class).run((context) -> {
			AnnotationConfigApplicationContext child = context(context.getSourceApplicationContext());
			Listeners listeners = child.getBean(Listeners.class);
			child.close();
			whileSecondNodeIsUp(() -> Awaitility.await()
				.until(() -> !context.getBean(Listeners.class).fromGossipListener.isEmpty()));
			assertThat(listeners.fromEventListener).isEmpty();
			assertThat(listeners.fromGossipListener).isEmpty();
		});
	}

	private void whileSecondNodeIsUp(Runnable check) {
		this.contextRunner.withPropertyValues("macula.gossip.node-name=second@127.0.0.1").run((second) -> {
			assertThat(second.getBean(GossipClusterService.class).isRunning()).isTrue();
			check.run();
		});
	}

	private static AnnotationConfigApplicationContext context(ApplicationContext parent) {
		return context(parent, Listeners.class);
	}

	private static AnnotationConfigApplicationContext context(ApplicationContext parent, Class<?> component) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		context.setParent(parent);
		context.register(component);
		context.refresh();
		return context;
	}

	/**
	 * Records the nodes that come up, using both an {@code @EventListener} method and a
	 * {@link GossipListener} bean.
	 */
	@Configuration(proxyBeanMethods = false)
	static class Listeners {

		final List<NodeName> fromEventListener = new CopyOnWriteArrayList<>();

		final List<NodeName> fromGossipListener = new CopyOnWriteArrayList<>();

		@EventListener
		void up(NodeUpEvent event) {
			this.fromEventListener.add(event.getNode().name());
		}

		@Bean
		GossipListener gossipListener() {
			return new GossipListener() {

				@Override
				public void onNodeUp(NodeUpEvent event) {
					Listeners.this.fromGossipListener.add(event.getNode().name());
				}

			};
		}

	}

	/**
	 * A prototype-scoped listener. Each event reaches a new instance, so the list of
	 * received events is static.
	 */
	@Component
	@Scope(scopeName = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
	static class ScopedListener implements GossipListener {

		static final List<GossipEvent.Kind> received = new CopyOnWriteArrayList<>();

		@Override
		public void onNodeUp(NodeUpEvent event) {
			received.add(event.getKind());
		}

		@Override
		public void onNodeDown(NodeDownEvent event) {
			received.add(event.getKind());
		}

	}

}
