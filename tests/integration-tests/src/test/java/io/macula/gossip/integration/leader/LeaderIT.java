package io.macula.gossip.integration.leader;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.actuate.GossipEndpoint;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.leader.GossipLeaderAutoConfiguration;
import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.testing.Candidates;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.integration.endpoint.AbstractEndpoint;
import org.springframework.integration.leader.event.AbstractLeaderEvent;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for leadership between applications in one JVM.
 */
class LeaderIT {

	private static final String LEADER = "macula.gossip.leader.enabled=true";

	private final Cluster cluster = new Cluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void leaderShouldHandOverWhenItYieldsOrStopsBeingReady() {
		// The first two instances must not become the leader of "orders". The first has
		// leadership disabled. The second belongs to a different application.
		this.cluster.start("orders", Application.class);
		ApplicationContext billing = this.cluster.start("billing", Application.class, LEADER);
		ApplicationContext first = this.cluster.start("orders", Application.class, LEADER, "spring.jmx.enabled=true",
				"management.endpoints.jmx.exposure.include=gossip");
		awaitLeader(first);
		ApplicationContext second = this.cluster.start("orders", Application.class, LEADER);
		Awaitility.await()
			.during(Duration.ofSeconds(4))
			.until(() -> second.getBean(Leadership.class).getLeader().equals(Optional.of(Cluster.name(first))));
		awaitLeader(billing);
		assertThat(first.getBean(MeterRegistry.class).get("macula.gossip.leader").gauge().value()).isOne();
		assertThat(first.getBean(GossipEndpoint.class).cluster("default").leader())
			.isEqualTo(Cluster.name(first).value());

		Candidates.awaitQueued(second.getBean(Leadership.class));
		first.getBean(Leadership.class).yield();
		awaitLeader(second);
		assertThat(first.getBean(Application.class).events).containsExactly("granted", "revoked");
		assertThat(first.getBean(RoleMember.class).isRunning()).isFalse();

		AvailabilityChangeEvent.publish(second, ReadinessState.REFUSING_TRAFFIC);
		awaitLeader(first);
	}

	@ParameterizedTest
	@ValueSource(strings = { "macula.gossip.leader.enabled=false", "macula.gossip.enabled=false" })
	void startUpShouldFailWhenLeaderOnlyIsUsedWithLeadershipDisabled(String property) {
		runner(Job.class).withPropertyValues(property)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageStartingWith(property.replace("macula.gossip.", "").replace("=false", ":"))
				.hasMessageContainingAll("Job.run", "macula.gossip.leader.enabled=true",
						"macula.gossip.standalone=true"));
	}

	@ParameterizedTest
	@ValueSource(classes = { PrivateJob.class, JobWithResult.class })
	void startUpShouldFailWhenALeaderOnlyMethodIsPrivateOrReturnsAPrimitive(Class<?> job) {
		runner(job).run((context) -> assertThat(context).getFailure()
			.rootCause()
			.hasMessageContainingAll("@LeaderOnly", job.getSimpleName()));
	}

	@Test
	void startUpShouldFailWhenMinimumNodesIsNotPositive() {
		runner(Job.class).withPropertyValues("macula.gossip.leader.minimum-nodes=0")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("leader.minimum-nodes"));
	}

	private static ApplicationContextRunner runner(Class<?> job) {
		return new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(GossipAutoConfiguration.class, GossipLeaderAutoConfiguration.class))
			.withPropertyValues(LEADER, "macula.gossip.auto-startup=false")
			.withBean(job);
	}

	/**
	 * Wait until the instance is the leader. Also wait until Spring Integration has
	 * started the endpoint with the {@code leader} role.
	 */
	private static void awaitLeader(ApplicationContext context) {
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.until(() -> context.getBean(Leadership.class).isLeader() && context.getBean(RoleMember.class).isRunning());
	}

	@EnableAutoConfiguration
	static class Application {

		private final List<String> events = new CopyOnWriteArrayList<>();

		@Bean

		RoleMember roleMember() {
			return new RoleMember();
		}

		/** Must keep the events from neither the endpoint nor the other listener. */
		@Order(0)
		@EventListener(AbstractLeaderEvent.class)
		void fail() {
			throw new IllegalStateException("The listener failed");
		}

		@EventListener
		void changed(AbstractLeaderEvent event) {
			this.events.add(event.getContext().isLeader() ? "granted" : "revoked");
		}

	}

	static class RoleMember extends AbstractEndpoint {

		RoleMember() {
			setAutoStartup(false);
			setRole("leader");
		}

		@Override
		public String getComponentType() {
			return "test";
		}

		@Override
		protected void doStart() {
		}

		@Override
		protected void doStop() {
		}

	}

	static class Job {

		@LeaderOnly
		void run() {
		}

	}

	static class PrivateJob {

		@LeaderOnly
		private void run() {
		}

	}

	static class JobWithResult {

		@LeaderOnly
		int run() {
			return 1;
		}

	}

}
