package io.macula.gossip.integration.application;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import com.hazelcast.core.HazelcastInstance;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipHandler;
import io.macula.gossip.NodeName;
import io.macula.gossip.beam.ErlangRpc;
import io.macula.gossip.beam.PhoenixPubSub;
import io.macula.gossip.cache.ClusterCaches;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.testing.Loopback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for standalone mode, in which an instance forms a cluster on its own and opens no
 * gossip socket.
 */
@ExtendWith(OutputCaptureExtension.class)
class StandaloneIT {

	/**
	 * Production settings, which standalone mode must tolerate. The announcement interval
	 * is 10 minutes, so an application that wrongly waits for announcements from other
	 * nodes makes the test time out.
	 */
	private static final List<String> PRODUCTION = List.of("interval=10m", "secret=${UNSET_SECRET}",
			"accepted-secrets[0]=${UNSET_OLD}", "accepted-secrets[1]=other", "node-name=orders@${UNSET_POD_IP}",
			"advertised-port=${UNSET_PORT}", "metadata.zone=${UNSET_ZONE}", "peers=127.0.0.2",
			"erlang-nodes=shop@127.0.0.1", "health.minimum-nodes=2", "leader.minimum-nodes=2",
			"distribution.encryption=required", "distribution.ssl.bundle=production", "drain.delay=10m",
			"drain.timeout=10m", "cache.names=prices,misspelt", "hazelcast.enabled=true", "phoenix.pubsub=Shop.PubSub",
			"discovery.health-group=readiness");

	private final Cluster cluster = new Cluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void inStandaloneModeEveryFeatureShouldWorkWithoutDelaysOrWarnings(CapturedOutput output) throws Exception {
		int port = Loopback.freePort();
		ConfigurableApplicationContext context = this.cluster.startUnconnected("orders", Application.class, Stream
			.concat(PRODUCTION.stream().map("macula.gossip."::concat), Stream.of("macula.gossip.standalone=true",
					"spring.cloud.bus.enabled=true", "spring.main.web-application-type=servlet", "server.port=" + port,
					"management.endpoints.web.exposure.include=*", "management.endpoint.health.show-details=always",
					"spring.cloud.discovery.client.simple.instances.billing[0].uri=http://127.0.0.1:" + port))
			.toArray(String[]::new));
		GossipClusterService service = context.getBean(GossipClusterService.class);
		assertThat(service.getNodes()).isEmpty();
		assertThat(service.getMessenger().call(service.getNodeName(), "echo", new Note("hello"), Note.class).get())
			.isEqualTo(new Note("hello"));
		assertThat(context.getBean(ClusterEventPublisher.class).publish(new Note("event")).get().unreachable())
			.isEmpty();
		assertThat(context.getBean(Application.class).notes).containsExactly(new Note("event"));
		Cache prices = context.getBean(CacheManager.class).getCache("prices");
		Object key = new Object();
		prices.put(key, 1);
		context.getBean(ClusterCaches.class).evict("prices", key);
		assertThat(prices.get(key)).isNull();
		assertThat(context.getBean(PhoenixPubSub.class).broadcast("rooms", "hello")).isEmpty();
		assertThatException()
			.isThrownBy(() -> context.getBean(ErlangRpc.class)
				.call(NodeName.of("shop@127.0.0.1"), "erlang", "node", List.of(), Object.class, Duration.ofMinutes(10))
				.get())
			.withMessageContaining("standalone");
		assertThat(context.getBean(HazelcastInstance.class).getCluster().getMembers()).hasSize(1);
		RestClient billing = context.getBean("balanced", RestClient.Builder.class)
			.baseUrl("http://billing/actuator/")
			.build();
		assertThat(billing.get().uri("health/gossip").retrieve().body(String.class)).contains("\"UP\"",
				"\"standalone\":true");
		assertThat(billing.get().uri("gossip").retrieve().body(String.class)).contains("\"standalone\":true",
				"\"running\":true", "\"open\":false", "\"warnings\":[]", "\"peers\":[]",
				"\"leader\":\"" + service.getNodeName());
		assertThat(billing.get().uri("gossipdashboard/data").retrieve().body(String.class))
			.contains("\"standalone\":true", "\"problems\":[]");
		context.close();
		assertThat(output.getOut()).containsOnlyOnce("joins no cluster")
			.doesNotContainPattern(" (WARN|ERROR) .*\\] io?\\.m(acula)?\\.g");
	}

	@Test
	void standaloneNodeShouldBindNoPorts() throws IOException {
		int port = Loopback.freePort();
		ApplicationContext context = this.cluster.start("orders", Empty.class, "macula.gossip.standalone=true",
				"macula.gossip.port=" + port, "macula.gossip.distribution.port=" + port);
		assertThat(context.getBean(GossipClusterService.class).isRunning()).isTrue();
		try (DatagramSocket announcements = new DatagramSocket(port);
				ServerSocket links = new ServerSocket(port);
				ServerSocket epmd = new ServerSocket(this.cluster.epmdPort())) {
			assertThat(List.of(announcements.isBound(), links.isBound(), epmd.isBound())).containsOnly(true);
		}
	}

	@Test
	void startUpShouldFailWhenTheCandidatePropertyHasAnUnresolvedPlaceholder() {
		assertThatException().isThrownBy(() -> this.cluster.start("orders", Empty.class,
				"macula.gossip.standalone=true", "macula.gossip.leader.candidate=${UNSET_ROLE}"))
			.withStackTraceContaining("UNSET_ROLE");
	}

	@Test
	void whenACustomServiceIgnoresStandaloneModeShouldNotLeadImmediately(CapturedOutput output) {
		ApplicationContext context = this.cluster.startUnconnected("orders", OwnBuilder.class,
				"macula.gossip.standalone=true");
		assertThat(output).contains("the bean 'own' is not standalone");
		assertThat(context.getBean(Leadership.class).isLeader()).isFalse();
	}

	@ClusterEvent("standalone-note")
	record Note(String text) {

	}

	@EnableAutoConfiguration
	static class Empty {

	}

	@EnableAutoConfiguration
	static class OwnBuilder {

		@Bean
		GossipClusterService own() {
			return new GossipClusterBuilder(new ThreadPoolTaskScheduler()).autoStartup(false).build();
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Application {

		private final List<Note> notes = new CopyOnWriteArrayList<>();

		@Bean
		@LoadBalanced
		RestClient.Builder balanced() {
			return RestClient.builder();
		}

		@Bean
		HazelcastConfigCustomizer onLoopback() {
			return (config) -> config.setProperty("hazelcast.local.localAddress", "127.0.0.1");
		}

		@Bean
		InitializingBean earlyLookUp(DiscoveryClient discovery) {
			return () -> assertThat(discovery.getInstances("absent")).isEmpty();
		}

		@Bean
		DisposableBean lateEviction(ClusterCaches caches) {
			return () -> caches.clear("prices");
		}

		@GossipHandler("echo")
		Note echo(Note note) {
			return note;
		}

		@EventListener
		void received(Note note) {
			this.notes.add(note);
		}

	}

}
