package io.macula.gossip.integration.leader;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.macula.gossip.integration.fixture.Cluster;
import io.macula.gossip.integration.fixture.Instance;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.Unix;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a {@code @LeaderOnly} job in real processes.
 */
@Timeout(240)
@Requires(Unix.class)
@Tag("slow")
class LeaderNetworkIT {

	private static final String LEADER = "macula.gossip.leader.enabled=true";

	private final Cluster cluster = new Cluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void jobShouldRunOnOneInstanceAtATimeDespiteRestartsCrashesAndFreezes() throws Exception {
		Instance first = this.cluster.launch(LEADER);
		awaitJob(first);
		Instance second = follower(first);
		first.terminate();
		awaitJob(second);
		Instance third = follower(second);
		Instance fourth = follower(second);

		second.kill();
		awaitJob(third);
		fourth.awaitAnswer("leader", third.name());
		List<long[]> runs = Stream.of(first, second, third)
			.flatMap((instance) -> runs(instance).stream())
			.sorted(Comparator.comparingLong((run) -> run[0]))
			.toList();
		for (int i = 1; i < runs.size(); i++) {
			assertThat(runs.get(i)[0]).as("job execution %d starts after the previous execution has ended", i)
				.isGreaterThan(runs.get(i - 1)[1]);
		}
		assertThat(runs(fourth)).isEmpty();

		third.signal("STOP");
		awaitJob(fourth);
		third.signal("CONT");
		third.awaitAnswer("leader", fourth.name());
		Awaitility.await().during(Duration.ofSeconds(4)).until(() -> third.ask("leader").equals(fourth.name()));
		assertThat(runs(third)).allMatch((run) -> run[0] < runs(fourth).get(0)[0]);
	}

	@Test
	@Requires(Lan.Possible.class)
	void onlyTheSideWithEnoughNodesShouldHaveALeaderWhenTheNetworkIsPartitioned() throws Exception {
		try (Lan lan = new Lan(3)) {
			List<Instance> instances = IntStream.rangeClosed(1, 3)
				.mapToObj((host) -> this.cluster.launch(lan, host, LEADER, "macula.gossip.leader.minimum-nodes=2"))
				.toList();
			String leader = awaitAgreement(instances);
			int host = instances.stream().map(Instance::name).toList().indexOf(leader) + 1;
			lan.run("partition", host, "1 2 3".replace(String.valueOf(host), ""));
			instances.get(host - 1).awaitAnswer("leader", "none");
			awaitAgreement(instances.stream().filter((instance) -> !instance.name().equals(leader)).toList());
			lan.run("heal");
			awaitAgreement(instances);
		}
	}

	private static String awaitAgreement(List<Instance> instances) {
		List<String> names = instances.stream().map(Instance::name).toList();
		return Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> {
			Set<String> leaders = new HashSet<>();
			for (Instance instance : instances) {
				leaders.add(instance.ask("leader"));
			}
			return String.join(" and ", leaders);
		}, names::contains);
	}

	/**
	 * Start an instance, and wait until it has followed the given leader for 4 s.
	 */
	private Instance follower(Instance leader) {
		Instance instance = this.cluster.launch(LEADER);
		instance.awaitAnswer("leader", leader.name());
		Awaitility.await().during(Duration.ofSeconds(4)).until(() -> instance.ask("leader").equals(leader.name()));
		return instance;
	}

	private static void awaitJob(Instance instance) {
		Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.untilAsserted(() -> assertThat(runs(instance)).as(instance::toString).isNotEmpty());
	}

	private static List<long[]> runs(Instance instance) {
		return instance.printed("job")
			.stream()
			.map((run) -> Stream.of(run.split(" ")).mapToLong(Long::parseLong).toArray())
			.toList();
	}

}
