package io.macula.gossip.integration.network;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import com.hazelcast.core.HazelcastInstance;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipPeerSource;
import io.macula.gossip.actuate.GossipDashboardEndpoint;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.PublishResult;
import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.testing.Loopback;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for instances whose peer list contains outdated addresses. In Kubernetes, this
 * happens when DNS still lists the old pods after a restart. Each instance has its own
 * UDP port, so the instances cannot find each other by multicast.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class SilentPeerIT {

	private static final String LEADER = "macula.gossip.leader.enabled=true";

	private static volatile List<String> peers;

	private final Cluster cluster = new Cluster();

	private final int first = Loopback.freePort();

	private final int second = Loopback.freePort();

	@BeforeEach
	void listAnOldPod() {
		System.setProperty("hazelcast.phone.home.enabled", "false");
		setPeers(Loopback.freePort());
	}

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void instanceShouldNotLeadUntilAPeerResponds(CapturedOutput output) {
		List<Leadership> instances = List.of(start(this.first, LEADER).getBean(Leadership.class),
				start(this.second, LEADER).getBean(Leadership.class));
		Awaitility.await()
			.during(Duration.ofSeconds(3))
			.until(() -> instances.stream().noneMatch(Leadership::isLeader));
		setPeers(this.first, this.second);
		// A leader must be elected as soon as a peer responds. An instance stops waiting
		// for its peers after 60 s, so the test's timeout must be shorter than that.
		Awaitility.await()
			.atMost(Duration.ofSeconds(10))
			.until(() -> instances.stream().allMatch((each) -> each.getLeader().isPresent()));
		Awaitility.await().untilAsserted(() -> assertThat(output.getOut()).containsOnlyOnce("is now the leader"));
	}

	@Test
	void whenPeerListContainsTheInstanceItselfShouldLeadWithoutWaitingForOtherPeers() {
		setPeers(this.first, this.second);
		// The instance must become the leader without waiting for the other peer. An
		// instance stops waiting for its peers after 60 s, so the test's timeout must be
		// shorter than that.
		Awaitility.await()
			.atMost(Duration.ofSeconds(10))
			.until(start(this.first, LEADER).getBean(Leadership.class)::isLeader);
	}

	@Test
	void whenNoPeerRespondsShouldNotStartANewHazelcastCluster() {
		String hazelcast = "macula.gossip.hazelcast.enabled=true";
		CompletableFuture<ApplicationContext> waiting = CompletableFuture
			.supplyAsync(() -> start(this.first, hazelcast));
		Awaitility.await().atMost(Duration.ofSeconds(20)).during(Duration.ofSeconds(8)).until(() -> !waiting.isDone());
		setPeers(this.first);
		assertThat(waiting.join().getBean(HazelcastInstance.class).getCluster().getMembers()).hasSize(1);
	}

	@Test
	void warningAboutUnresponsivePeersShouldBeDelayedOnKubernetes(CapturedOutput output) {
		ApplicationContext pod = start(this.first, "spring.main.cloud-platform=kubernetes", "HOSTNAME=orders-0",
				"spring.main.web-application-type=servlet", "management.endpoints.web.exposure.include=*");
		start(this.second);
		Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> output.getOut().contains("has responded"));
		Awaitility.await()
			.during(Duration.ofSeconds(1))
			.untilAsserted(() -> assertThat(output.getOut()).containsOnlyOnce("has responded")
				.containsPattern("WARN.*has responded")
				.doesNotContain("selector"));
		assertThat(pod.getBean(GossipDashboardEndpoint.class).resource("data").getBody()).asString()
			.contains("pod=orders-0")
			.doesNotContain("selector");
	}

	@Test
	void whenNoPeerRespondsShouldWarnAtShutdownThatEventsReachedNoOtherNode(CapturedOutput output) {
		ApplicationContext lone = start(this.first);
		assertThat(lone.getBean(ClusterEventPublisher.class).publish(new Ping(1)))
			.succeedsWithin(Duration.ofSeconds(20))
			.isEqualTo(new PublishResult(List.of(), List.of()));
		assertThat(lone.getBean(GossipClusterService.class).isJoining()).isTrue();
		this.cluster.close();
		assertThat(output.getOut()).containsOnlyOnce("events reached no other node").doesNotContain("Leaving before");
	}

	@Test
	void whenTheFirstPeerRespondsShouldDeliverAnEventThatWasPublishedEarlier(CapturedOutput output) {
		start(this.first).getBean(ClusterEventPublisher.class).publish(new Ping(1)).join();
		ApplicationContext late = start(this.second);
		setPeers(this.first, this.second);
		Awaitility.await().until(() -> Cluster.count(late, "events", "received") == 1);
		this.cluster.close();
		assertThat(output.getOut()).doesNotContain("reached no other node");
	}

	@Test
	void whenNothingWasPublishedShouldNotWarnOfUndeliveredEventsAtShutdown(CapturedOutput output) {
		start(this.first, "macula.gossip.cache.names=prices");
		this.cluster.close();
		assertThat(output.getOut()).doesNotContain("reached no other node");
	}

	private static void setPeers(int... ports) {
		peers = IntStream.of(ports).mapToObj((port) -> "127.0.0.1:" + port).toList();
	}

	private ApplicationContext start(int port, String... properties) {
		List<String> all = new ArrayList<>(List.of(properties));
		all.addAll(List.of("macula.gossip.port=" + port, "macula.gossip.interval=300ms",
				"macula.gossip.failure-detection.probe-timeout=5s"));
		return this.cluster.startUnconnected("orders", Application.class, all.toArray(String[]::new));
	}

	@ClusterEvent("ping")
	record Ping(int number) {
	}

	@EnableAutoConfiguration
	static class Application {

		@Bean
		GossipPeerSource dns() {
			return () -> peers;
		}

	}

}
