package io.macula.gossip.integration.leader;

import java.time.Duration;

import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.integration.fixture.Instance;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Unix;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for leadership while a process is paused. Some tests increase the failure
 * detection timeouts, and others use the defaults.
 */
@Tag("slow")
@Requires(Unix.class)
class LeaderPauseIT {

	private static final String LEADER = "macula.gossip.leader.enabled=true";

	private static final String LONG_PROBE_TIMEOUT = "macula.gossip.failure-detection.probe-timeout=5m";

	private final Cluster cluster = new Cluster();

	private Instance leader;

	private Instance follower;

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { LEADER, LEADER + " " + LONG_PROBE_TIMEOUT + " macula.gossip.distribution.tick-time=6s" })
	void followerShouldNotLeadWhenItsLinkWasClosedDuringAPause(String settingsOfLeader) {
		start(settingsOfLeader.split(" "), LEADER, LONG_PROBE_TIMEOUT);
		this.follower.signal("STOP");
		this.leader.awaitAnswer("members", 1);
		this.follower.signal("CONT");
		this.leader.awaitAnswer("members", 2);
		this.follower.awaitAnswer("leader", this.leader.name());
		assertThat(this.follower.log()).doesNotContain("is now the leader", "a new process");
		assertThat(this.follower.printed("released")).isEmpty();
	}

	@Test
	void oldLeaderShouldStartNoJobWhenItsLinkWasClosedDuringAPause() {
		start(new String[] { LEADER, LONG_PROBE_TIMEOUT }, LEADER);
		this.leader.signal("STOP");
		this.follower.awaitAnswer("leader", this.follower.name());
		int runs = this.leader.printed("job").size();
		this.leader.signal("CONT");
		this.leader.awaitAnswer("leader", this.follower.name());
		assertThat(this.leader.printed("released")).isEmpty();
		// The old leader may finish the job execution that the pause interrupted, but
		// must not start a new execution
		Awaitility.await().during(Duration.ofSeconds(1)).until(() -> this.leader.printed("job").size() <= runs + 1);
	}

	@Test
	void leaderShouldKeepLeadingWhenItsLinkStayedOpenDuringAPause() {
		start(new String[] { LEADER, LONG_PROBE_TIMEOUT }, LEADER, LONG_PROBE_TIMEOUT);
		this.leader.signal("STOP");
		Awaitility.await().during(Duration.ofSeconds(7)).until(() -> this.follower.ask("members").equals("2"));
		int runs = this.leader.printed("job").size();
		this.leader.signal("CONT");
		Awaitility.await().until(() -> this.leader.printed("job").size() > runs + 3);
		assertThat(this.leader.log()).doesNotContain("no longer the leader");
	}

	@Test
	void brieflyPausedLeaderShouldKeepLeadingWhenItsFollowerIsFrozen() {
		start(new String[] { LEADER }, LEADER);
		this.follower.signal("STOP");
		Awaitility.await()
			.during(Duration.ofSeconds(2))
			.until(() -> this.leader.ask("leader").equals(this.leader.name()));
		this.leader.signal("STOP");
		Awaitility.await().during(Duration.ofMillis(1100)).until(this.leader::isAlive);
		this.leader.signal("CONT");
		this.leader.awaitAnswer("members", 1);
		int runs = this.leader.printed("job").size();
		Awaitility.await().until(() -> this.leader.printed("job").size() > runs + 1);
		assertThat(this.leader.log()).doesNotContain("no longer the leader");
	}

	/**
	 * The system property {@code gossip.test.stops} sets how many times the test starts
	 * and stops a follower.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Timeout(1200)
	void pausedLeaderShouldKeepLeadingWhenAFollowerStopsGracefully(boolean traffic) throws InterruptedException {
		this.leader = this.cluster.launch(LEADER, LONG_PROBE_TIMEOUT);
		this.leader.awaitAnswer("leader", this.leader.name());
		if (traffic) {
			this.leader.ask("chatter");
		}
		for (int stop = 1; stop <= Integer.getInteger("gossip.test.stops", 3); stop++) {
			this.follower = this.cluster.launch(LEADER, "macula.gossip.drain.timeout=0s");
			this.follower.awaitAnswer("leader", this.leader.name());
			if (traffic) {
				this.follower.ask("chatter");
			}
			this.leader.signal("STOP");
			long resumeAt = System.nanoTime() + Duration.ofSeconds(2).toNanos();
			this.follower.terminate();
			Awaitility.await().until(() -> System.nanoTime() - resumeAt >= 0);
			this.leader.signal("CONT");
			int stops = stop;
			int runs = this.leader.printed("job").size();
			Awaitility.await()
				.until(() -> this.leader.printed("down").size() == stops
						&& this.leader.printed("job").size() > runs + 1);
			assertThat(this.leader.printed("down")).as("each stopped follower is reported as a graceful departure")
				.containsOnly("true");
			assertThat(this.leader.log()).doesNotContain("no longer the leader");
		}
	}

	private void start(String[] settingsOfLeader, String... settingsOfFollower) {
		this.leader = this.cluster.launch(settingsOfLeader);
		this.leader.awaitAnswer("leader", this.leader.name());
		this.follower = this.cluster.launch(settingsOfFollower);
		this.follower.awaitAnswer("leader", this.leader.name());
	}

}
