package io.macula.gossip.integration.leader;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

import io.macula.gossip.actuate.GossipDashboardEndpoint;
import io.macula.gossip.actuate.GossipEndpoint;
import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.leader.LeadershipRevokedEvent;
import io.macula.gossip.testing.Candidates;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for situations that could leave an application without a leader.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class LeaderAbsenceIT {

	private static final String LEADER = "macula.gossip.leader.enabled=true";

	private static final String NO_CANDIDATE = "macula.gossip.leader.candidate=false";

	private final Cluster cluster = new Cluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void yieldShouldHandOverLeadershipEvenIfAListenerIsBlocked(CapturedOutput output) {
		ApplicationContext first = this.cluster.start("orders", Looping.class, LEADER);
		Awaitility.await().until(first.getBean(Leadership.class)::isLeader);
		Leadership second = this.cluster.start("orders", Plain.class, LEADER).getBean(Leadership.class);
		Candidates.awaitQueued(second);
		first.getBean(Leadership.class).yield();
		Awaitility.await().atMost(Duration.ofSeconds(40)).until(second::isLeader);
		assertThat(output.getOut()).containsPattern("WARN.*LeadershipGrantedEvent.*Looping.granted");
		Awaitility.await().until(() -> first.getBean(Looping.class).revoked.getCount() == 0);
	}

	@Test
	void twoEnvironmentsShouldKeepSeparateLeadersWhenAnInstanceConnectsToBoth() {
		Leadership staging = start("macula.gossip.environment=staging");
		Awaitility.await().until(staging::isLeader);
		Leadership between = start();
		Awaitility.await().until(() -> between.getLeader().equals(staging.getLeader()));
		List<Leadership> production = List.of(start("macula.gossip.environment=production"),
				start("macula.gossip.environment=production"));
		Awaitility.await().atMost(Duration.ofSeconds(30)).during(Duration.ofSeconds(1)).untilAsserted(() -> {
			assertThat(production).filteredOn(Leadership::isLeader).hasSize(1);
			assertThat(production.get(0).getLeader()).isEqualTo(production.get(1).getLeader());
			assertThat(staging.isLeader()).isTrue();
		});
	}

	@Test
	void nonCandidateInstanceShouldKnowTheLeaderButNeverLead() {
		Leadership laptop = start(NO_CANDIDATE, "macula.gossip.interval=100ms");
		Awaitility.await().during(Duration.ofSeconds(1)).until(() -> laptop.getLeader().isEmpty());
		ApplicationContext server = this.cluster.start("orders", Plain.class, LEADER);
		Awaitility.await().until(() -> laptop.getLeader().equals(Optional.of(Cluster.name(server))));
		assertThat(laptop.isLeader()).isFalse();
	}

	@Test
	void whenTooFewCandidatesAreConnectedShouldWarnWhyThereIsNoLeader(CapturedOutput output) {
		String minimum = "macula.gossip.leader.minimum-nodes=2";
		ApplicationContext server = this.cluster.start("orders", Plain.class, LEADER, minimum,
				"spring.main.web-application-type=servlet", "management.endpoints.web.exposure.include=*");
		start(NO_CANDIDATE);
		GossipEndpoint endpoint = server.getBean(GossipEndpoint.class);
		assertThat(endpoint.cluster("default").warnings()).isEmpty();
		String warning = Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.until(() -> endpoint.cluster("default").warnings(), (warnings) -> !warnings.isEmpty())
			.get(0);
		assertThat(warning).contains("no leader", "1 candidate", "macula.gossip.leader.minimum-nodes is 2");
		assertThat(output.getOut()).containsOnlyOnce(warning);
		assertThat(server.getBean(GossipDashboardEndpoint.class).resource("data").getBody()).asString()
			.contains(warning);

		start(minimum);
		Awaitility.await().until(() -> endpoint.cluster("default").warnings().isEmpty());
	}

	private Leadership start(String... properties) {
		String[] all = Arrays.copyOf(properties, properties.length + 1);
		all[properties.length] = LEADER;
		return this.cluster.startUnconnected("orders", Plain.class, all).getBean(Leadership.class);
	}

	@EnableAutoConfiguration
	static class Plain {

	}

	@EnableAutoConfiguration
	static class Looping {

		private final CountDownLatch revoked = new CountDownLatch(1);

		@EventListener(LeadershipGrantedEvent.class)
		void granted() throws InterruptedException {
			this.revoked.await();
		}

		@EventListener(LeadershipRevokedEvent.class)
		void revoked() {
			this.revoked.countDown();
		}

	}

}
