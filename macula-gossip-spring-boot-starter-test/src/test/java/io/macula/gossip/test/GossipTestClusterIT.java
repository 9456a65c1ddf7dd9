package io.macula.gossip.test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.leader.GossipLeaderAutoConfiguration;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.service.GossipClusterBuilderCustomizer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link GossipTestCluster}.
 */
class GossipTestClusterIT {

	private static final String[] QUICK = { "spring.main.web-application-type=none", "spring.application.name=orders",
			"macula.gossip.leader.enabled=true", "macula.gossip.interval=200ms",
			"macula.gossip.failure-detection.probe-timeout=30s" };

	@Test
	void stopShouldLeaveAndCrashShouldInterruptTheJobWithoutAHandover() {
		try (GossipTestCluster cluster = GossipTestCluster.start(3, Orders.class, QUICK)) {
			cluster.stop(cluster.instances().get(2));
			ConfigurableApplicationContext leader = cluster.awaitLeader();
			Orders crashed = leader.getBean(Orders.class);
			assertThat(crashed.started).succeedsWithin(Duration.ofSeconds(30));
			cluster.crash(leader);
			assertThat(crashed.interrupted).succeedsWithin(Duration.ofSeconds(30));
			assertThat(leader.isActive()).isFalse();
			Orders successor = cluster.awaitLeader().getBean(Orders.class);
			assertThat(cluster.beans(Orders.class)).containsExactly(successor);
			Awaitility.await().untilAsserted(() -> assertThat(successor.graceful).containsExactly(true, false));
			assertThatIllegalArgumentException().isThrownBy(() -> cluster.stop(leader));
		}
	}

	@Test
	void productionSettingsShouldNeitherReachAnotherClusterNorCollide() {
		Supplier<SpringApplicationBuilder> application = () -> new SpringApplicationBuilder(Plain.class).properties(
				"spring.main.web-application-type=none", "macula.gossip.node-name=orders@127.0.0.1",
				"macula.gossip.standalone=true", "macula.gossip.secret=${UNSET_SECRET}",
				"macula.gossip.peers=${UNSET_SEEDS}", "macula.gossip.distribution.port=9100", "server.port=80",
				"management.server.port=81");
		try (GossipTestCluster cluster = GossipTestCluster.start(2, application);
				GossipTestCluster other = GossipTestCluster.start(1, application)) {
			assertThat(cluster.beans(GossipClusterService.class)).allSatisfy((service) -> {
				assertThat(service.getConnected()).hasSize(1);
				assertThat(service.getStatus().group().getPort()).isNotEqualTo(45892);
				assertThat(service.getStatus().interfaces()).allMatch((used) -> used.address().isLoopbackAddress());
			});
			assertThat(other.beans(GossipClusterService.class).get(0).getNodes()).isEmpty();
			Environment environment = other.addInstance("server.port=8443").getEnvironment();
			assertThat(Stream.of("server.port", "management.server.port").map(environment::getProperty))
				.containsExactly("8443", "0");
		}
	}

	@Test
	void customizerAndPublicAddressShouldNotLeadOffTheTestsNetwork() {
		Supplier<SpringApplicationBuilder> application = () -> new SpringApplicationBuilder(Web.class).properties(
				"server.port=${UNSET_PORT}", "macula.gossip.advertised-host=192.0.2.1",
				"macula.gossip.discovery.host=orders.example", "macula.gossip.discovery.port=443");
		try (GossipTestCluster cluster = GossipTestCluster.start(1, application)) {
			GossipClusterService service = cluster.beans(GossipClusterService.class).get(0);
			assertThat(service.getStatus().group().getPort()).isNotEqualTo(Web.PORT);
			assertThat(service.getTrustedNodes().get(0).metadata()).containsEntry("http.host", "127.0.0.1")
				.containsEntry("http.port",
						cluster.instances().get(0).getEnvironment().getProperty("local.server.port"));
		}
	}

	@ParameterizedTest
	@CsvSource({ "0, 0, 0", "8443, 8443, ''", "80, ${UNSET_PORT}, 0", "80, -1, -1" })
	void managementServerShouldBeSeparateIfItIsInProduction(String server, String management, String expected) {
		try (GossipTestCluster cluster = GossipTestCluster.start(1, () -> new SpringApplicationBuilder(Plain.class)
			.properties(QUICK[0], "server.port=" + server, "management.server.port=" + management))) {
			assertThat(cluster.instances().get(0).getEnvironment().getProperty("management.server.port"))
				.isEqualTo(expected);
		}
	}

	@Test
	void nodeOfAParentContextShouldStayOnLoopbackAndEndWithItsInstance() {
		GossipClusterService service;
		try (GossipTestCluster cluster = GossipTestCluster.start(2,
				() -> new SpringApplicationBuilder(Plain.class).child(Object.class), QUICK[0],
				"macula.gossip.interfaces=127.0.0.1")) {
			service = cluster.beans(GossipClusterService.class).get(0);
			assertThat(service.getStatus().group().getPort()).isNotEqualTo(45892);
			cluster.crash(cluster.instances().get(1));
		}
		assertThat(service.isRunning()).isFalse();
	}

	@Test
	void withTwoApplicationsShouldAwaitTheLeaderOfTheOldestInstance() {
		try (GossipTestCluster cluster = GossipTestCluster.start(1, Orders.class, QUICK)) {
			ConfigurableApplicationContext billing = cluster.addInstance("spring.application.name=billing");
			Awaitility.await().until(billing.getBean(Leadership.class)::isLeader);
			assertThat(cluster.awaitLeader()).isSameAs(cluster.instances().get(0));
		}
	}

	@Test
	void whenAnInstanceFailsToStartShouldCloseTheEarlierOnes() {
		List<ConfigurableApplicationContext> started = new ArrayList<>();
		assertThatIllegalStateException().isThrownBy(() -> GossipTestCluster.start(2,
				() -> new SpringApplicationBuilder(Plain.class).initializers((context) -> {
					Assert.state(started.isEmpty(), "second");
					started.add(context);
				}), QUICK))
			.withMessage("second");
		assertThat(started.get(0).isActive()).isFalse();
	}

	@Test
	void mistakeShouldBeNamedWithItsFix() {
		assertThatIllegalArgumentException().isThrownBy(() -> GossipTestCluster.start(1, Plain.class, "--a=b"))
			.withMessageContaining("name=value");
		assertThatIllegalStateException()
			.isThrownBy(() -> GossipTestCluster.start(1, Plain.class, QUICK[0], "macula.gossip.enabled=false"))
			.withMessageContaining("macula.gossip.enabled");
		try (GossipTestCluster cluster = GossipTestCluster.start(1, Plain.class, QUICK[0])) {
			assertThatIllegalStateException().isThrownBy(cluster::awaitLeader)
				.withMessageContaining("macula.gossip.leader.enabled=true");
		}
	}

	@ImportAutoConfiguration(GossipAutoConfiguration.class)
	static class Plain {

	}

	@EnableAutoConfiguration
	static class Web {

		static final int PORT = 45999;

		@Bean
		@Order(Ordered.LOWEST_PRECEDENCE)
		GossipClusterBuilderCustomizer productionPort() {
			return (builder) -> builder.port(PORT);
		}

	}

	@ImportAutoConfiguration({ GossipAutoConfiguration.class, GossipLeaderAutoConfiguration.class })
	static class Orders {

		private final List<Boolean> graceful = new CopyOnWriteArrayList<>();

		private final CompletableFuture<Boolean> started = new CompletableFuture<>();

		private final CompletableFuture<Boolean> interrupted = new CompletableFuture<>();

		@Bean
		CommandLineRunner job() {
			return new Job(this);
		}

		@EventListener
		void down(NodeDownEvent event) {
			this.graceful.add(event.isGraceful());
		}

	}

	static class Job implements CommandLineRunner {

		private final Orders orders;

		Job(Orders orders) {
			this.orders = orders;
		}

		@Override
		@LeaderOnly
		public void run(String... arguments) {
			this.orders.started.complete(true);
			try {
				new CountDownLatch(1).await();
			}
			catch (InterruptedException ex) {
				this.orders.interrupted.complete(true);
			}
		}

	}

}
