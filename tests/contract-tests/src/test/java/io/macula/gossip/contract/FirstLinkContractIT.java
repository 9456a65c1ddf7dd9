package io.macula.gossip.contract;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeUpEvent;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.PublishResult;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.testing.FirstLink;
import io.macula.gossip.testing.FirstLink.Timing;
import io.macula.gossip.testing.Sidecars;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests an instance that starts beside a running one. Whenever its first link comes:
 * <ul>
 * <li>What it holds or waits for while it joins reaches the running instance.</li>
 * <li>It does not lead beside the leader.</li>
 * </ul>
 * gRPC, Hazelcast and Elixir have their rows in the modules that have their libraries.
 */
@Tag("slow")
class FirstLinkContractIT {

	private static final Duration INTERVAL = Duration.ofMillis(600);

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	private static final String[] PROPERTIES = { "spring.profiles.active=candidate",
			"macula.gossip.cache.names=prices" };

	private final Cluster cluster = Cluster.onLoopback();

	private final Sidecars sidecars = new Sidecars();

	@AfterEach
	void close() throws IOException {
		this.cluster.close();
		this.sidecars.close();
	}

	@ParameterizedTest
	@EnumSource
	void newInstanceShouldSendWhatItHoldsAndFollowTheLeader(Timing timing) throws IOException {
		ApplicationContext leader = this.cluster.start(Shop.class, this.sidecars.node(PROPERTIES));
		Awaitility.await().until(leader.getBean(Leadership.class)::isLeader);
		Cache prices = leader.getBean(CacheManager.class).getCache("prices");
		List.of("changed", "unchanged").forEach((key) -> prices.put(key, 1));

		ApplicationContext newcomer = startBeside(leader, timing, Importer.class, PROPERTIES);
		Awaitility.await()
			.until(() -> newcomer.getBean(Leadership.class)
				.getLeader()
				.equals(leader.getBean(Leadership.class).getLeader()));
		CompletableFuture<PublishResult> result = newcomer.getBean(Importer.class).result;
		SoftAssertions.assertSoftly((softly) -> {
			softly.assertThat(newcomer.getBean(Duties.class).done())
				.as("what the new instance did as leader")
				.isEmpty();
			softly.assertThat(result)
				.succeedsWithin(TIMEOUT)
				.isEqualTo(new PublishResult(List.of(Cluster.service(leader).getNodeName()), List.of()));
		});
		Awaitility.await().atMost(TIMEOUT).untilAsserted(() -> {
			assertThat(leader.getBean(Shop.class).events).containsExactly(new Imported("prices"));
			assertThat(prices.get("changed")).isNull();
		});
		assertThat(prices.get("unchanged")).isNotNull();
		assertThat(leader.getBean(Duties.class).done()).containsExactlyInAnyOrder("granted", "start-up task");
	}

	@ParameterizedTest
	@EnumSource
	void lookUpDuringStartUpShouldFindTheRunningInstance(Timing timing) throws IOException {
		Caller caller = startBeside(startServer(), timing, Caller.class, "spring.cloud.discovery.enabled=true")
			.getBean(Caller.class);
		assertThat(caller.blocking).extracting(ServiceInstance::getPort).containsExactly(8081);
		assertThat(caller.reactive.join()).extracting(ServiceInstance::getPort).containsExactly(8081);
	}

	@Test
	void firstLinkShouldCarryTheMetadataThatTheRunningInstanceSetWhileAlone() throws IOException {
		ApplicationContext running = startServer();
		Awaitility.await().until(() -> !Cluster.service(running).isJoining());
		Cluster.service(running).putMetadata("zone", "north");
		Plain newcomer = startBeside(running, Timing.LATE, Plain.class).getBean(Plain.class);
		assertThat(newcomer.firstUp.join().metadata()).containsEntry("zone", "north");
	}

	@Test
	void nodeWhoseLinkClosesBeforeItIsListedShouldNotStayConnecting() throws IOException {
		GossipClusterService other = Cluster.service(startServer());
		try (FirstLink link = new FirstLink(Timing.LATE_ON_A_BUSY_LOOP, INTERVAL, () -> {
			linkWith(other);
			other.stop();
		})) {
			ApplicationContext newcomer = this.cluster
				.configure(new SpringApplicationBuilder(Plain.class), link::initialize)
				.run(Stream.of(this.sidecars.node()).map("--"::concat).toArray(String[]::new));
			link.await();
			Awaitility.await().until(() -> !Cluster.service(newcomer).isConnecting());
			assertThat(Cluster.service(newcomer).getConnected()).isEmpty();
		}
	}

	private ApplicationContext startServer() throws IOException {
		return this.cluster.start(Plain.class,
				this.sidecars.node("spring.application.name=stock", "spring.cloud.discovery.enabled=true",
						"macula.gossip.discovery.port=8081", "macula.gossip.interval=100ms",
						"macula.gossip.failure-detection.probe-timeout=30s"));
	}

	private ApplicationContext startBeside(ApplicationContext running, Timing timing, Class<?> source,
			String... properties) throws IOException {
		try (FirstLink link = new FirstLink(timing, INTERVAL, () -> linkWith(Cluster.service(running)))) {
			ApplicationContext newcomer = this.cluster.start(source, link::initialize, this.sidecars.node(properties));
			link.await();
			return newcomer;
		}
	}

	private void linkWith(GossipClusterService running) {
		this.sidecars.ready();
		Awaitility.await().until(() -> !running.getConnected().isEmpty());
	}

	@ClusterEvent("imported")
	record Imported(String table) {
	}

	@EnableAutoConfiguration
	static class Plain {

		final CompletableFuture<GossipNode> firstUp = new CompletableFuture<>();

		@EventListener
		void up(NodeUpEvent event) {
			this.firstUp.complete(event.getNode());
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	@Import(Duties.class)
	static class Shop {

		final List<Imported> events = new CopyOnWriteArrayList<>();

		@EventListener
		void imported(Imported event) {
			this.events.add(event);
		}

	}

	static class Importer extends Shop {

		CompletableFuture<PublishResult> result;

		@Bean
		ApplicationRunner importPrices(ClusterEventPublisher events, ClusterCaches caches) {
			return (arguments) -> {
				this.result = events.publish(new Imported("prices"));
				caches.evict("prices", "changed");
			};
		}

	}

	static class Duties {

		private final List<String> done = new CopyOnWriteArrayList<>();

		@EventListener(LeadershipGrantedEvent.class)
		void granted() {
			this.done.add("granted");
		}

		@LeaderOnly
		@EventListener(ApplicationReadyEvent.class)
		void startUpTask() {
			this.done.add("start-up task");
		}

		List<String> done() {
			return this.done;
		}

	}

	@EnableAutoConfiguration
	static class Caller {

		final CompletableFuture<List<ServiceInstance>> reactive;

		final List<ServiceInstance> blocking;

		Caller(DiscoveryClient blocking, ReactiveDiscoveryClient reactive) {
			this.reactive = reactive.getInstances("stock").collectList().toFuture();
			this.blocking = blocking.getInstances("stock");
		}

	}

}
