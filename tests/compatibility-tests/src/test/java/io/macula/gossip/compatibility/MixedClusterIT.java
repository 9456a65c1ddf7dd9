package io.macula.gossip.compatibility;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.macula.gossip.testing.Baseline;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for clusters whose nodes run different releases of the starter or of Spring Boot.
 */
@Timeout(180)
class MixedClusterIT {

	private static final String QUOTE = "Quote[item=apples, at=1970-01-01T00:00:01Z, springBoot=";

	@Test
	void nodesOnSpringBoot3And4ShouldFormAWorkingCluster() throws Exception {
		Node.Cluster cluster = new Node.Cluster(true);
		try (Node boot3 = Node.onSpringBoot3(cluster, "--spring.application.name=orders",
				"--management.endpoint.health.probes.enabled=true", "--macula.gossip.discovery.health-group=readiness");
				Node boot4 = Node.of(Build.CURRENT, cluster)) {
			boot3.awaitLinkWith(boot4);
			assertThat(boot3.call(boot4)).startsWith(QUOTE + "4.2.");
			assertThat(boot4.call(boot3)).startsWith(QUOTE + "3.5.");
			Awaitility.await().until(() -> boot4.get("/actuator/gossip/default").contains("\"http.port\""));
			for (Node node : List.of(boot3, boot4)) {
				assertThat(node.get("/actuator/gossipdashboard")).contains("dashboard.js");
				assertThat(node.<List<String>>read("/actuator/gossipdashboard/data", "$..application"))
					.containsExactlyInAnyOrder("orders", "sample");
				assertThat(node.<String>read("/actuator/health", "$.components.gossip.status")).isEqualTo("UP");
				Awaitility.await().until(() -> node.<Boolean>read("/actuator/gossip/default", "$.members[0].ready"));
				assertThat(node.<Boolean>read("/actuator/gossip/default", "$.members[0].encrypted")).isTrue();
				assertThat(node.<Integer>read("/actuator/health", "$.components.gossip.details.connected")).isOne();
				assertThat(node.<Double>read("/actuator/metrics/macula.gossip.links", "$.measurements[0].value"))
					.isOne();
				assertThat(node.<List<String>>read("/actuator/metrics", "$.names")).contains("macula.gossip.handle");
				assertThat(node.<List<String>>read("/actuator/gossip/default/nobody@127.0.0.1", "$.explanation"))
					.isNotEmpty();
			}
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Requires(Baseline.class)
	void remoteCallsShouldWorkBetweenThisReleaseAndThePreviousOne(boolean secured) throws Exception {
		Node.Cluster cluster = new Node.Cluster(secured);
		try (Node baseline = Node.of(Build.BASELINE, cluster); Node current = Node.of(Build.CURRENT, cluster)) {
			baseline.awaitLinkWith(current);
			assertThat(baseline.call(current)).startsWith(QUOTE + "4.2.");
			assertThat(current.call(baseline)).startsWith(QUOTE + "4.2.");
			Awaitility.await().until(() -> current.<Boolean>read("/actuator/gossip/default", "$.members[0].ready"));
			assertThat(current.<Boolean>read("/actuator/gossip/default", "$.authenticated")).isEqualTo(secured);
			assertThat(current.<Boolean>read("/actuator/gossip/default", "$.members[0].encrypted")).isEqualTo(secured);
		}
	}

	@Test
	@Requires(Baseline.class)
	void eventsEvictionsAndLeaderElectionShouldWorkWithThePreviousRelease() throws Exception {
		Node.Cluster cluster = new Node.Cluster(true);
		String[] features = { "--spring.application.name=sample", "--macula.gossip.leader.enabled=true",
				"--macula.gossip.cache.names=prices", "--spring.jackson.property-naming-strategy=SNAKE_CASE" };
		try (Node baseline = Node.of(Build.BASELINE, cluster, features);
				Node current = Node.of(Build.CURRENT, cluster,
						Stream
							.concat(Stream.of(features), Stream.of("--macula.gossip.discovery.register=false",
									"--macula.gossip.environment=staging"))
							.toArray(String[]::new))) {
			baseline.awaitLinkWith(current);
			assertThat(baseline.<Map<String, String>>read("/actuator/gossip/default", "$.members[0].metadata"))
				.containsKey("http.host")
				.doesNotContainKey("http.port");
			for (Node sender : List.of(baseline, current)) {
				Node receiver = (sender != baseline) ? baseline : current;
				String text = "from-" + sender.name();
				assertThat(sender.get("/publish?text=" + text)).contains("delivered=[" + receiver.name() + "]");
				Awaitility.await().until(() -> receiver.get("/received").equals(text));
				String cached = receiver.get("/fill");
				assertThat(receiver.get("/fill")).isEqualTo(cached);
				sender.get("/evict");
				Awaitility.await().until(() -> !receiver.get("/fill").equals(cached));
			}
			Awaitility.await()
				.atMost(Duration.ofMinutes(1))
				.ignoreExceptions()
				.until(() -> baseline.<String>read("/actuator/gossip/default", "$.leader")
					.equals(current.read("/actuator/gossip/default", "$.leader")));
		}
	}

	/**
	 * Two nodes join the cluster with a third node as their configured peer. Each node
	 * has its own UDP port, so multicast discovery cannot work. The two joining nodes can
	 * therefore find each other only through the third node.
	 */
	@ParameterizedTest
	@CsvSource({ "true", "false" })
	@Requires(Baseline.class)
	@Tag("slow")
	void nodesShouldFindEachOtherThroughAConfiguredPeerThatRunsADifferentRelease(boolean baselineSeed)
			throws Exception {
		Node.Cluster seeds = new Node.Cluster(true);
		String peers = "--macula.gossip.peers=127.0.0.1:" + seeds.port();
		Build joining = baselineSeed ? Build.CURRENT : Build.BASELINE;
		try (Node seed = Node.of(baselineSeed ? Build.BASELINE : Build.CURRENT, seeds);
				Node first = Node.of(joining, new Node.Cluster(true), peers);
				Node second = Node.of(joining, new Node.Cluster(true), peers)) {
			for (Node node : List.of(seed, first, second)) {
				node.awaitStart();
			}
			Awaitility.await()
				.atMost(Duration.ofMinutes(1))
				.untilAsserted(
						() -> assertThat(first.connected()).containsExactlyInAnyOrder(seed.name(), second.name()));
		}
	}

}
