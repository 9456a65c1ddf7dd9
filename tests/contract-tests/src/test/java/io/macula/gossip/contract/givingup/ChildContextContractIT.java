package io.macula.gossip.contract.givingup;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipListener;
import io.macula.gossip.NodeName;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.beam.GossipBeamAutoConfiguration;
import io.macula.gossip.autoconfigure.cache.GossipCacheAutoConfiguration;
import io.macula.gossip.autoconfigure.cloud.GossipDiscoveryAutoConfiguration;
import io.macula.gossip.autoconfigure.event.GossipEventAutoConfiguration;
import io.macula.gossip.autoconfigure.leader.GossipLeaderAutoConfiguration;
import io.macula.gossip.contract.Cluster;
import io.macula.gossip.test.GossipTestNetwork;
import io.macula.gossip.test.GossipTestNode;
import io.macula.gossip.testing.Garbage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a child context that closes while its parent's node keeps running. The starter
 * keeps nothing of the child, and the listeners of the parent and of the next child get
 * their events.
 */
@Tag("slow")
class ChildContextContractIT {

	private static final String[] FEATURES = { "macula.gossip.cache.names=prices",
			"macula.gossip.cache.direct-evictions=true", "macula.gossip.leader.enabled=true",
			"macula.gossip.phoenix.pubsub=Shop.PubSub", "spring.cloud.discovery.enabled=true" };

	private final Cluster cluster = Cluster.inMemory();

	private final Garbage garbage = new Garbage();

	private ConfigurableApplicationContext parent;

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@EnumSource
	void closedChildShouldBeReleased(Child child) {
		this.parent = this.cluster.start(Node.class, this.cluster::control);
		runChild(child, (context) -> {
		});
		assertOthersGetEvents(child);
		this.garbage.assertCollected();
	}

	@Test
	void childThatSharesItsParentsFeaturesShouldBeReleased() {
		this.parent = this.cluster.start(ParentWithEverything.class, this.cluster::control, FEATURES);
		runChild(Child.EVERYTHING, (context) -> {
		});
		assertOthersGetEvents(Child.EVERYTHING);
		this.garbage.assertCollected();
	}

	@ParameterizedTest
	@EnumSource(names = { "LISTENERS", "DISCOVERY" })
	void childWhoseListenerFailsAsItClosesShouldBeReleased(Child child) {
		this.parent = this.cluster.start(Node.class, this.cluster::control);
		runChild(child, (context) -> context.addApplicationListener(new FailingListener()));
		assertOthersGetEvents(child);
		this.garbage.assertCollected();
	}

	private void runChild(Child child, Consumer<ConfigurableApplicationContext> initializer) {
		try (ConfigurableApplicationContext context = this.garbage.add(start(child, initializer))) {
			context.getBeansOfType(Lifecycle.class).values().forEach(this.garbage::add);
			assertReceivesNodeUp("first@10.0.0.2", context).leave();
		}
	}

	private void assertOthersGetEvents(Child child) {
		try (ConfigurableApplicationContext next = start(child, (context) -> {
		})) {
			assertReceivesNodeUp("second@10.0.0.3", next);
		}
	}

	private GossipTestNode assertReceivesNodeUp(String name, ConfigurableApplicationContext child) {
		GossipTestNode node = this.parent.getBean(GossipTestNetwork.class).join(name);
		for (ConfigurableApplicationContext context : List.of(this.parent, child)) {
			Listeners listeners = context.getBean(Listeners.class);
			assertThat(listeners.fromGossipListener).containsOnlyOnce(node.name());
			assertThat(listeners.fromEventListener).containsOnlyOnce(node.name());
		}
		return node;
	}

	/**
	 * The builder's own parent would get a listener for each child.
	 */
	private ConfigurableApplicationContext start(Child child, Consumer<ConfigurableApplicationContext> initializer) {
		ConfigurableApplicationContext context = new SpringApplicationBuilder(child.source, Listeners.class)
			.initializers((created) -> created.setParent(this.parent), initializer::accept)
			.registerShutdownHook(false)
			.run(Stream.of(FEATURES).map("--"::concat).toArray(String[]::new));
		assertThat(context.getBeansOfType(GossipClusterService.class)).as("the child's own services").isEmpty();
		return context;
	}

	/**
	 * What the child has of the starter.
	 */
	enum Child {

		LISTENERS(Listeners.class), EVENTS_AND_CACHES(EventsAndCaches.class), LEADER(Leader.class),
		PHOENIX(Phoenix.class), DISCOVERY(Discovery.class), EVERYTHING(Everything.class);

		private final Class<?> source;

		Child(Class<?> source) {
			this.source = source;
		}

	}

	static class Listeners implements GossipListener {

		final List<NodeName> fromGossipListener = new CopyOnWriteArrayList<>();

		final List<NodeName> fromEventListener = new CopyOnWriteArrayList<>();

		@Override
		public void onNodeUp(NodeUpEvent event) {
			this.fromGossipListener.add(event.getNode().name());
		}

		@EventListener
		void up(NodeUpEvent event) {
			this.fromEventListener.add(event.getNode().name());
		}

	}

	static class FailingListener implements ApplicationListener<ContextClosedEvent> {

		@Override
		public void onApplicationEvent(ContextClosedEvent event) {
			throw new IllegalStateException("The application failed");
		}

	}

	@ImportAutoConfiguration(GossipAutoConfiguration.class)
	static class Node {

		@Bean
		Listeners parentListeners() {
			return new Listeners();
		}

	}

	@ImportAutoConfiguration({ GossipEventAutoConfiguration.class, GossipCacheAutoConfiguration.class })
	@EnableCaching
	static class EventsAndCaches {

		@Bean
		CacheManager cacheManager() {
			return new ConcurrentMapCacheManager("prices");
		}

	}

	@ImportAutoConfiguration(GossipLeaderAutoConfiguration.class)
	static class Leader {

	}

	@ImportAutoConfiguration(GossipBeamAutoConfiguration.class)
	static class Phoenix {

	}

	@ImportAutoConfiguration(GossipDiscoveryAutoConfiguration.class)
	static class Discovery {

	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Everything {

	}

	static class ParentWithEverything extends Everything {

		@Bean
		Listeners parentListeners() {
			return new Listeners();
		}

	}

}
