package io.macula.gossip.integration.leader;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.integration.fixture.Instance;
import io.macula.gossip.testing.HandoverLog;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for leadership and warnings when the links between real processes are reset or
 * blocked. {@code -Dgossip.test.rounds} sets the number of resets and handovers.
 */
@Requires(Lan.Possible.class)
@Timeout(1800)
class LostLinkIT {

	private static final String LEADER = "macula.gossip.leader.enabled=true";

	private static final String GRANTED = "is now the leader";

	private static final String DEBUG = HandoverLog.DEBUG;

	private static final int ROUNDS = Integer.getInteger("gossip.test.rounds", 3);

	private final Lan lan = new Lan(3);

	private final Cluster cluster = new Cluster();

	@AfterEach
	void close() {
		this.cluster.close();
		this.lan.close();
	}

	@ParameterizedTest
	@Tag("slow")
	@CsvSource({ "2,off,false", "2,off,true", "2,preferred,false", "2,preferred,true", "3,off,false", "3,off,true",
			"3,preferred,false", "3,preferred,true" })
	void leaderShouldKeepLeadingWhenItsLinksAreReset(int size, String encryption, boolean seeds) {
		if (seeds) {
			this.lan.run("no-multicast", "all");
		}
		List<Instance> instances = start(size, "macula.gossip.distribution.encryption=" + encryption,
				"macula.gossip.peers=" + (seeds ? "10.77.0.1,10.77.0.2" : ""));
		Instance leader = instances.get(0);
		List<Instance> followers = instances.subList(1, size);
		// An instance logs a warning if a node in its peer list starts slowly. Count the
		// warnings so far, so that only new warnings fail the test.
		List<Long> warnings = countWarnings(instances);
		awaitPortOfLeader(instances.get(size - 1));
		for (int round = 1; round <= ROUNDS; round++) {
			int resets = round;
			// Wait before the reset, because a node redials immediately only if the lost
			// link was at least 1 s old
			Awaitility.await()
				.during(Duration.ofMillis(1200))
				.until(() -> leader.ask("members").equals(String.valueOf(size)));
			this.lan.run("reset", 1);
			Awaitility.await()
				.until(() -> followers.stream().allMatch((follower) -> follower.printed("down").size() >= resets));
			followers.forEach((follower) -> follower.awaitAnswer("members", size));
		}
		assertThat(followers).allSatisfy((follower) -> {
			follower.awaitAnswer("leader", leader.name());
			assertThat(follower.log()).doesNotContain(GRANTED);
			assertThat(follower.printed("job")).isEmpty();
		});
		assertThat(leader.log()).containsOnlyOnce(GRANTED);
		assertThat(countWarnings(instances)).isEqualTo(warnings);
	}

	@Test
	void followerShouldTakeOverAfterALeaderCrashButNotAfterALinkReset() throws Exception {
		resetAndCrash(start(2, DEBUG));
	}

	@ParameterizedTest
	@Tag("slow")
	@ValueSource(strings = { "macula", "libcluster" })
	void followerInAnOpenClusterShouldTakeOverAfterALeaderCrashButNotAfterALinkReset(String protocol) throws Exception {
		String[] open = { LEADER, DEBUG, "macula.gossip.trust-open-cluster=true",
				"macula.gossip.protocol=" + protocol };
		Instance leader = this.cluster.launchOpen(this.lan, 1, open);
		leader.awaitAnswer("leader", leader.name());
		Instance follower = this.cluster.launchOpen(this.lan, 2, open);
		follower.awaitAnswer("leader", leader.name());
		resetAndCrash(List.of(leader, follower));
	}

	@Test
	@Tag("slow")
	void followerShouldImmediatelyReplaceACrashedLeaderDespiteLackingItsSecret() throws Exception {
		Instance leader = this.cluster.launch(this.lan, 1, LEADER, "macula.gossip.distribution.accepted-cookies=macula",
				"macula.gossip.trust-open-cluster=true");
		leader.awaitAnswer("leader", leader.name());
		Instance follower = this.cluster.launchOpen(this.lan, 2, LEADER, DEBUG,
				"macula.gossip.trust-open-cluster=true");
		follower.awaitAnswer("leader", leader.name());
		Awaitility.await().during(Duration.ofSeconds(4)).until(() -> !leader.log().contains("signed with a different"));
		leader.kill();
		follower.awaitAnswer("leader", follower.name());
		assertThat(follower.log()).doesNotContain("has not linked again in time");
	}

	private void resetAndCrash(List<Instance> instances) throws Exception {
		Instance follower = instances.get(1);
		awaitPortOfLeader(follower);
		this.lan.run("reset", 1);
		Awaitility.await().until(() -> follower.printed("down").size() == 1);
		Awaitility.await().during(Duration.ofSeconds(3)).until(() -> !follower.log().contains(GRANTED));
		instances.get(0).kill();
		follower.awaitAnswer("leader", follower.name());
		assertThat(follower.log()).contains("refuses connections").doesNotContain("has not linked again in time");
	}

	@Test
	@Tag("slow")
	void followerShouldTakeOverAfterATimeoutWhenAFirewallDropsTcpPackets() {
		Instance follower = start(2, DEBUG).get(1);
		awaitPortOfLeader(follower);
		this.lan.run("no-tcp");
		this.lan.run("reset", 2);
		follower.awaitAnswer("leader", follower.name());
		assertThat(follower.log()).contains("has not linked again in time");
	}

	/**
	 * SIGTERM makes a leader refuse traffic, and then stops its {@code Leadership} bean.
	 * An application can also take either step itself, before the signal.
	 */
	@ParameterizedTest
	@Tag("slow")
	@ValueSource(strings = { "sigterm", "stop-leadership", "refuse-traffic" })
	void successorShouldBecomeLeaderOnlyOnceWhenMinimumNodesIsTwo(String firstStep) throws Exception {
		String[] settings = { LEADER, DEBUG, "macula.gossip.leader.minimum-nodes=2" };
		List<Instance> hosts = new ArrayList<>();
		for (int host = 1; host <= 3; host++) {
			hosts.add(this.cluster.launch(this.lan, host, settings));
		}
		for (int round = 0; round < ROUNDS; round++) {
			hosts.forEach((instance) -> instance.awaitAnswer("members", 3));
			int host = awaitLeader(hosts);
			Instance leader = hosts.remove(host);
			if (firstStep.equals("stop-leadership")) {
				leader.ask(firstStep);
			}
			else if (firstStep.equals("refuse-traffic")) {
				leader.ask(firstStep);
				awaitLeader(hosts);
			}
			leader.terminateKeepingOutput();
			Instance successor = hosts.get(awaitLeader(hosts));
			hosts.add(host, this.cluster.launch(this.lan, host + 1, settings));
			hosts.get(host).awaitAnswer("leader", successor.name());
			assertThat(successor.log()).containsOnlyOnce(GRANTED).doesNotContain("no longer the leader");
			HandoverLog.assertReleased(leader.log());
		}
	}

	@Test
	@Tag("slow")
	void whenFirewallsBlockTheLinkPortShouldWarnOnceAndStayHealthy() throws Exception {
		this.lan.run("firewall", 1, "45892", "22");
		this.lan.run("firewall", 2, "45892", "22");
		Instance first = this.cluster.launch(this.lan, 1, LEADER);
		Instance second = this.cluster.launch(this.lan, 2, LEADER, "macula.gossip.distribution.port=9200");
		String warning = second.name() + " keeps announcing itself, but cannot be linked";
		Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> first.log().contains(warning));
		assertThat(first.ask("warnings")).contains(warning, "TCP port 9200", "macula.gossip.distribution.port");
		assertThat(first.ask("health")).contains("status=UP");
		// Remove both firewalls, and then enable the first host's firewall again. The
		// nodes can now link, because the second node accepts connections.
		this.lan.run("heal");
		this.lan.run("firewall", 1, "45892", "22");
		first.awaitAnswer("members", 2);
		first.awaitAnswer("warnings", List.of());
		assertThat(first.log()).containsOnlyOnce("keeps announcing itself");
	}

	@Test
	@Tag("slow")
	void leavingDuringASecretRotationShouldCauseNoSignatureWarning() throws Exception {
		Instance third = this.cluster.launch(this.lan, 1);
		Instance rotating = this.cluster.launch(this.lan, 2, "macula.gossip.accepted-secrets=the next long secret");
		Instance stopping = this.cluster.launch(this.lan, 3);
		rotating.awaitAnswer("members", 3);
		stopping.terminate();
		Awaitility.await().during(Duration.ofSeconds(6)).until(() -> third.ask("members").equals("2"));
		assertThat(third.log()).doesNotContain("signed with a different");
	}

	/**
	 * Start instances one after the other, so that the first leads.
	 */
	private List<Instance> start(int size, String... properties) {
		List<Instance> instances = new ArrayList<>();
		for (int host = 1; host <= size; host++) {
			instances.add(this.cluster.launch(this.lan, host, StringUtils.addStringToArray(properties, LEADER)));
			instances.get(host - 1).awaitAnswer("leader", instances.get(0).name());
		}
		instances.forEach((instance) -> instance.awaitAnswer("members", size));
		return instances;
	}

	private static void awaitPortOfLeader(Instance follower) {
		follower.awaitAnswer("knows-port-of-leader", true);
	}

	private static List<Long> countWarnings(List<Instance> instances) {
		return instances.stream()
			.map((instance) -> instance.log().lines().filter((line) -> line.contains(" WARN ")).count())
			.toList();
	}

	/**
	 * Wait until all instances agree on a leader, and return its index.
	 */
	private static int awaitLeader(List<Instance> instances) {
		List<String> names = instances.stream().map(Instance::name).toList();
		return Awaitility.await().until(() -> {
			Set<String> leaders = new HashSet<>();
			for (Instance instance : instances) {
				leaders.add(instance.ask("leader"));
			}
			return (leaders.size() == 1) ? names.indexOf(leaders.iterator().next()) : -1;
		}, (index) -> index >= 0);
	}

}
