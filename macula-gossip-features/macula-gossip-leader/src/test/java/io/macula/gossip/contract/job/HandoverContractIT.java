package io.macula.gossip.contract.job;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.leader.LeadershipRevokedEvent;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests whether a former leader votes for its successor. A successor that wins with the
 * vote of a closing instance can lose the lead when that instance leaves. The two
 * followers here need three votes, so a grant shows that the former leader has voted.
 */
class HandoverContractIT {

	private static final String MINIMUM = "macula.gossip.leader.minimum-nodes=";

	private final Cluster cluster = Cluster.onLoopback();

	private final AtomicInteger grants = new AtomicInteger();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@CsvSource({ "2, 0", "1, 1" })
	void drainingLeaderShouldAbstainOnlyIfItsMinimumIsAboveOne(int minimum, int grants) {
		start(minimum).close();
		assertThat(this.grants).hasValue(grants);
	}

	@Test
	void leaderThatRefusesTrafficShouldVoteWhenOnlyAChildContextHasClosed() {
		ConfigurableApplicationContext leader = start(2);
		try (GenericApplicationContext child = new GenericApplicationContext(leader)) {
			child.refresh();
		}
		AvailabilityChangeEvent.publish(leader, ReadinessState.REFUSING_TRAFFIC);
		Awaitility.await().untilAsserted(() -> assertThat(this.grants).hasValue(1));
	}

	/**
	 * Start a web application that leads, and two followers. Return the leader.
	 */
	private ConfigurableApplicationContext start(int minimum) {
		ConfigurableApplicationContext leader = this.cluster.start(Leader.class, "spring.profiles.active=candidate",
				"spring.main.web-application-type=servlet", "macula.gossip.drain.delay=4s",
				"macula.gossip.drain.timeout=10s", MINIMUM + minimum);
		for (int i = 0; i < 2; i++) {
			this.cluster.startCandidate(Follower.class,
					(beans) -> beans.registerBean(AtomicInteger.class, () -> this.grants), MINIMUM + 3);
		}
		assertThat(leader.getBean(Leadership.class).isLeader()).isTrue();
		return leader;
	}

	@EnableAutoConfiguration
	static class Leader {

		/**
		 * A web context refuses traffic just before it begins to close. Do not let the
		 * handover end in between.
		 */
		@EventListener(LeadershipRevokedEvent.class)
		void cleanUp() {
			LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
		}

	}

	@EnableAutoConfiguration
	static class Follower {

		@Autowired
		private AtomicInteger grants;

		@EventListener(LeadershipGrantedEvent.class)
		void granted() {
			this.grants.incrementAndGet();
		}

	}

}
