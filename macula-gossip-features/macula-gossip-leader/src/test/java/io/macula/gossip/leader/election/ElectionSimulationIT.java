package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Election} in randomised simulations. Each failure message includes the
 * random seed. {@code -Dgossip.test.seeds} sets how many seeds each test runs.
 */
@Timeout(value = 2, unit = TimeUnit.HOURS)
@Tag("slow")
class ElectionSimulationIT {

	private static final Duration SETTLE = Duration.ofSeconds(15);

	private static final String JOB = "reports.send()";

	private static final Runnable NOTHING = () -> {
	};

	@Test
	void eachPartitionWithAQuorumShouldHaveOneLeaderAfterRandomFaults() {
		forSeeds((random) -> {
			int minimum = 1 + random.nextInt(3);
			SimulatedElection cluster = new SimulatedElection(random, minimum);
			// Short enough to end before the cluster is checked
			cluster.minorityWait = Duration.ofSeconds(random.nextInt(4));
			IntStream.range(0, SimulatedElection.size(random) - 3).forEach((i) -> cluster.join(0));
			for (int round = 0; round < 4; round++) {
				for (int faults = random.nextInt(8); faults >= 0; faults--) {
					inject(cluster, random);
					cluster.run(Duration.ofMillis(random.nextInt(4000)), NOTHING);
				}
				assertSettled(cluster, minimum);
			}
			cluster.nodes().forEach((node) -> node.side = 0);
			assertSettled(cluster, minimum);
		});
	}

	@Test
	void clusterShouldNeverHaveTwoLeadersWhenNothingFails() {
		forSeeds((random) -> {
			SimulatedElection cluster = new SimulatedElection(random, 1);
			int size = SimulatedElection.size(random);
			for (int change = 0; change < 30; change++) {
				if (cluster.nodes().size() < size && (cluster.nodes().isEmpty() || random.nextBoolean())) {
					cluster.join(0);
				}
				else if (random.nextBoolean()) {
					cluster.leaders().forEach(SimulatedElection.Node::yield);
				}
				else {
					any(cluster, random).toggleReadiness();
				}
				cluster.run(Duration.ofMillis(random.nextInt(2) * random.nextInt(2000)),
						() -> assertThat(cluster.leaders()).hasSizeLessThan(2));
			}
			assertThat(cluster.nodes()).flatMap(ElectionSimulationIT::splitBrainWarnings).isEmpty();
		});
	}

	@Test
	void warningShouldNameBothLeadersWhenTwoPartitionsMerge() {
		forSeeds((random) -> {
			SimulatedElection cluster = new SimulatedElection(random, 1);
			cluster.minorityWait = Duration.ZERO;
			join(cluster, SimulatedElection.size(random) - random.nextInt(2));
			cluster.releaseSteps = 20;
			cluster.hasPeers = random.nextBoolean();
			SimulatedElection.Node apart = random.nextBoolean() ? cluster.join(1) : any(cluster, random);
			apart.side = 1;
			cluster.run(SETTLE, NOTHING);
			List<SimulatedElection.Node> leaders = cluster.leaders();
			assertThat(leaders).hasSize(2);
			apart.side = 0;
			cluster.run(SETTLE, NOTHING);
			assertThat(cluster.nodes())
				.allMatch((node) -> splitBrainWarnings(node).size() <= (leaders.contains(node) ? 1 : 0))
				.flatMap(ElectionSimulationIT::splitBrainWarnings)
				.isNotEmpty()
				.allSatisfy((warning) -> assertThat(warning).contains("WARN", "may have run twice",
						leaders.get(0).name().value(), leaders.get(1).name().value()))
				.allMatch((warning) -> warning.contains("two seeds") == cluster.hasPeers);
		});
	}

	@Test
	void minorityThatIsCutOffShouldNotLead() {
		forSeeds((random) -> {
			SimulatedElection cluster = joined(random, SimulatedElection.size(random), 1);
			SimulatedElection.Node first = cluster.nodes().get(0);
			int size = cluster.nodes().size();
			List<SimulatedElection.Node> minority = cutOffAMinority(cluster, random);
			Runnable noNewLeaderInTheMinority = () -> assertThat(cluster.leaders()).filteredOn((node) -> node.side == 1)
				.isSubsetOf(first);
			cluster.run(Duration.ofSeconds(6), noNewLeaderInTheMinority);
			if (2 * (minority.size() + 1) < size) {
				cluster.join(1);
			}
			cluster.run(Duration.ofSeconds(6), () -> assertThat(cluster.leaders()).noneMatch((node) -> node.side == 1));
			List<SimulatedElection.Node> leaders = cluster.leaders();
			assertThat(leaders).hasSize(1);
			assertThat(minority).allSatisfy((node) -> assertThat(node.candidate.warnings()).singleElement()
				.asString()
				.containsPattern("of the %d candidates .* does not lead until 20.*Z".formatted(size)));
			cluster.nodes().forEach((node) -> node.side = 0);
			cluster.run(Duration.ofSeconds(6), () -> assertThat(cluster.leaders()).isEqualTo(leaders));
			assertThat(cluster.nodes()).allMatch((node) -> node.candidate.hasTicket())
				.flatMap((node) -> node.candidate.warnings())
				.isEmpty();
		});
	}

	@Test
	void whenSomeNodesDoNotWaitShouldHaveOneLeaderAfterEachHeal() {
		forSeeds((random) -> {
			SimulatedElection cluster = new SimulatedElection(random, 1);
			for (int size = SimulatedElection.size(random); size > 0; size--) {
				cluster.minorityWait = Duration.ofMinutes(5 * random.nextInt(2));
				join(cluster, 1);
			}
			for (int round = 0; round < 2; round++) {
				cutOffAMinority(cluster, random);
				cluster.run(Duration.ofMillis(random.nextInt(12_000)), NOTHING);
				cluster.nodes().forEach((node) -> node.side = 0);
				assertSettled(cluster, 1);
			}
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void survivorOfSilentHostsShouldLeadAfterTheWaitOrOnceItReachesHalf(boolean newInstance) {
		SimulatedElection cluster = joined(new Random(0), 3, 1);
		SimulatedElection.Node survivor = cluster.nodes().get(2);
		survivor.side = 1;
		cluster.run(Duration.ofMinutes(newInstance ? 1 : 5), () -> assertThat(survivor.isLeader()).isFalse());
		if (newInstance) {
			cluster.join(1);
		}
		cluster.run(Duration.ofSeconds(newInstance ? 2 : 6), NOTHING);
		assertThat(survivor.isLeader()).isTrue();
		assertThat(survivor.log).anyMatch((line) -> line.contains("may lead again"));
		assertThat(survivor.candidate.warnings()).isEmpty();
	}

	@Test
	void whenMostNodesStopOrCrashTogetherShouldElectWithoutAWait() {
		forSeeds((random) -> {
			SimulatedElection cluster = joined(random, SimulatedElection.size(random), 1);
			SimulatedElection.Node survivor = any(cluster, random);
			cluster.nodes()
				.stream()
				.filter((node) -> node != survivor && random.nextBoolean())
				.forEach((node) -> cluster.left.add(node.name()));
			cluster.nodes().retainAll(List.of(survivor));
			cluster.run(Duration.ofSeconds(3), NOTHING);
			assertThat(cluster.leaders()).containsExactly(survivor);
		});
	}

	@Test
	void whenLeadersCrashShouldElectSuccessorsInJoinOrder() {
		forSeeds((random) -> {
			SimulatedElection cluster = new SimulatedElection(random, 1);
			for (int i = 0; i < 4; i++) {
				cluster.join(0);
				cluster.run(Duration.ofSeconds(6), NOTHING);
			}
			while (!cluster.nodes().isEmpty()) {
				assertThat(cluster.leaders()).containsExactly(cluster.nodes().remove(0));
				cluster.run(Duration.ofSeconds(3), NOTHING);
			}
		});
	}

	@Test
	void newNodeShouldNotReplaceTheLeaderAfterAPartitionHeals() {
		forSeeds((random) -> {
			SimulatedElection cluster = new SimulatedElection(random, 1);
			IntStream.range(0, 3).forEach((i) -> cluster.join(0));
			cluster.run(SETTLE, NOTHING);
			cluster.nodes().removeAll(cluster.leaders());
			cluster.run(SETTLE, NOTHING);
			SimulatedElection.Node leader = cluster.leaders().get(0);
			SimulatedElection.Node newcomer = cluster.join(1);
			cluster.run(SETTLE, NOTHING);
			newcomer.side = 0;
			cluster.run(SETTLE, () -> assertThat(cluster.leaders()).contains(leader));
			assertThat(cluster.leaders()).containsExactly(leader);
		});
	}

	@Test
	void newNodeThatReachesMoreCandidatesThanTheLeaderShouldNotWaitForTheInitialDelay() {
		forSeeds((random) -> {
			SimulatedElection cluster = new SimulatedElection(random, 1);
			SimulatedElection.Node leader = cluster.join(0);
			cluster.run(SETTLE, NOTHING);
			cluster.interval = Duration.ofSeconds(6);
			cluster.timeout = Duration.ofSeconds(20);
			SimulatedElection.Node successor = cluster.join(1);
			SimulatedElection.Node other = cluster.join(1);
			cluster.run(Duration.ofSeconds(2), NOTHING);
			cluster.cut(leader, other);
			leader.side = 1;
			cluster.run(Duration.ofSeconds(7), NOTHING);
			assertThat(successor.candidate.hasTicket()).as("the successor is queued").isTrue();
		});
	}

	@Test
	void followerThatHoldsNoCallsShouldNotDelayTwoNewNodesThatCannotReachIt() {
		forSeeds((random) -> {
			SimulatedElection cluster = new SimulatedElection(random, 1);
			IntStream.range(0, 2).forEach((i) -> cluster.join(0));
			cluster.run(SETTLE, NOTHING);
			List<SimulatedElection.Node> old = List.copyOf(cluster.nodes());
			cluster.interval = Duration.ofSeconds(6);
			cluster.timeout = Duration.ofSeconds(20);
			SimulatedElection.Node successor = cluster.join(1);
			SimulatedElection.Node other = cluster.join(1);
			old.forEach((node) -> cluster.cut(node, other));
			old.stream().filter((node) -> !node.isLeader()).forEach((follower) -> cluster.cut(follower, successor));
			old.forEach((node) -> node.side = 1);
			cluster.run(Duration.ofSeconds(9), NOTHING);
			assertThat(successor.candidate.hasTicket()).as("the successor is queued").isTrue();
		});
	}

	@Test
	void formerLeaderShouldNotActAsLeaderAfterALongPause() {
		forSeeds((random) -> {
			SimulatedElection cluster = new SimulatedElection(random, 1);
			IntStream.range(0, 3).forEach((i) -> cluster.join(0));
			cluster.run(SETTLE, NOTHING);
			SimulatedElection.Node paused = cluster.leaders().get(0);
			IntConsumer pause = random.nextBoolean() ? paused::pause : paused::sleep;
			pause.accept(62 + random.nextInt(100));
			cluster.run(SETTLE.multipliedBy(2),
					() -> assertThat(cluster.leaders()).doesNotContain(paused).hasSizeLessThan(2));
			assertThat(cluster.leaders()).hasSize(1);
		});
	}

	@Test
	void clockCorrectionsShouldNotCauseTwoLeaders() {
		forSeeds((random) -> {
			SimulatedElection cluster = joined(random, 3, 1);
			for (int correction = 0; correction < 6; correction++) {
				any(cluster, random).correctionMillis += random.nextLong(-10_000, 10_000)
						* (random.nextBoolean() ? 1 : 100);
				cluster.run(Duration.ofMillis(random.nextInt(4000)),
						() -> assertThat(cluster.acting()).hasSizeLessThan(2));
			}
			cluster.run(SETTLE, NOTHING);
			assertThat(cluster.leaders()).hasSize(1);
		});
	}

	@Test
	void pausingANodeShouldNotCauseTwoLeadersEvenIfTimeoutsDiffer() {
		forSeeds((random) -> {
			SimulatedElection cluster = new SimulatedElection(random, 1);
			for (int size = SimulatedElection.size(random) - random.nextInt(2); size > 0; size--) {
				cluster.interval = Duration.ofMillis(1000 + random.nextInt(4000));
				cluster.timeout = cluster.interval.multipliedBy(3).plusSeconds(random.nextInt(2) * 30);
				cluster.join(0);
				cluster.run(SETTLE, NOTHING);
			}
			for (int pause = 0; pause < 5; pause++) {
				any(cluster, random).pause(random.nextInt(800));
				cluster.run(SETTLE.multipliedBy(4), () -> assertThat(cluster.acting()).hasSizeLessThan(2));
				assertSettled(cluster, 1);
			}
		});
	}

	@Test
	void leaderShouldKeepLeadershipAfterAPauseShorterThanTheLinkTimeout() {
		forSeeds((random) -> {
			SimulatedElection cluster = new SimulatedElection(random, 1);
			cluster.timeout = Duration.ofSeconds(30);
			IntStream.range(0, 3).forEach((i) -> cluster.join(0));
			cluster.run(SETTLE, NOTHING);
			SimulatedElection.Node leader = cluster.leaders().get(0);
			leader.pause(200);
			cluster.run(Duration.ofSeconds(11), NOTHING);
			cluster.nodes().retainAll(List.of(leader));
			cluster.run(SETTLE, () -> assertThat(cluster.leaders()).containsExactly(leader));
		});
	}

	@Test
	void clusterShouldHaveOneLeaderIfAnyNodeIsStillLinkedToAMajority() {
		// Always include random seed 3729, because it produces a rare case: the leader
		// has the smallest possible majority, while the nodes that vote for it rank
		// another candidate higher.
		forSeeds(List.of(3729), (random) -> {
			int size = SimulatedElection.size(random);
			SimulatedElection cluster = joined(random, size, size / 2 + 1);
			for (int round = 0; round < 6; round++) {
				cluster.heal();
				for (int cuts = random.nextInt(size * size); cuts > 0; cuts--) {
					int first = random.nextInt(size);
					cluster.cut(cluster.nodes().get(first),
							cluster.nodes().get((first + 1 + random.nextInt(size - 1)) % size));
				}
				cluster.run(SETTLE, NOTHING);
				List<SimulatedElection.Node> leaders = cluster.leaders();
				assertThat(leaders)
					.as("number of leaders (a leader needs links to a majority of the nodes); nodes: %s",
							cluster.nodes())
					.hasSize(cluster.nodes().stream().anyMatch((node) -> cluster.reach(node) > size / 2) ? 1 : 0);
				cluster.run(Duration.ofSeconds(2), () -> assertThat(cluster.working()).isEqualTo(leaders));
			}
		});
	}

	@Test
	void leaderShouldKeepLeadershipWhenItLosesOnlyTheLinkToItsSuccessor() {
		forSeeds((random) -> {
			SimulatedElection cluster = joined(random, SimulatedElection.size(random), 1 + random.nextInt(2));
			SimulatedElection.Node leader = cluster.nodes().get(0);
			cluster.cut(leader, cluster.nodes().get(1));
			cluster.run(SETTLE, () -> assertThat(cluster.working()).containsExactly(leader));
			assertThat(cluster.nodes()).extracting(cluster::leaderAt).containsOnly(leader.name());
		});
	}

	@Test
	void whenTheOldestNodeCannotReachAQuorumShouldElectTheNextOldest() {
		forSeeds((random) -> {
			SimulatedElection cluster = joined(random, 5, 3);
			cluster.nodes().subList(2, 5).forEach((node) -> cluster.cut(cluster.nodes().get(0), node));
			cluster.run(SETTLE, () -> assertThat(cluster.working()).hasSizeLessThan(2));
			assertThat(cluster.leaders()).containsExactly(cluster.nodes().get(1));
		});
	}

	@Test
	void twoNodesShouldNeverDoLeaderWorkAtTheSameTimeAfterAPartitionHeals() {
		forSeeds((random) -> {
			SimulatedElection cluster = joined(random, 3, 2);
			cluster.nodes().get(0).side = 1;
			cluster.run(SETTLE, NOTHING);
			cluster.releaseSteps = 40;
			cluster.nodes().get(0).side = 0;
			for (int round = 0; round < 10; round++) {
				cluster.run(Duration.ofMillis(random.nextInt(2000)),
						() -> assertThat(cluster.working()).hasSizeLessThan(2));
				cluster.leaders().forEach(SimulatedElection.Node::yield);
			}
		});
	}

	@Test
	void newLeaderShouldNotStartAJobThatAFormerLeaderIsStillRunning() {
		forSeeds((random) -> {
			SimulatedElection cluster = joined(random, SimulatedElection.size(random), 1 + random.nextInt(2));
			Set<SimulatedElection.Node> runners = new HashSet<>();
			for (int change = 0; change < 20; change++) {
				if (random.nextInt(5) == 0) {
					cluster.join(0);
				}
				cluster.leaders().forEach(SimulatedElection.Node::yield);
				cluster.run(Duration.ofMillis(random.nextInt(4000)), () -> {
					running(cluster).stream()
						.filter((node) -> random.nextInt(60) == 0)
						.forEach((node) -> node.gate.end(JOB));
					cluster.leaders()
						.stream()
						.filter((node) -> node.jobs.running().isEmpty() && node.gate.begin(JOB))
						.forEach(runners::add);
					assertThat(running(cluster)).hasSizeLessThan(2);
				});
			}
			assertThat(runners).isNotEmpty();
			// End the job wherever it is still running, so that the leader can start it
			// again below
			running(cluster).forEach((node) -> node.gate.end(JOB));
			cluster.run(SETTLE, NOTHING);
			assertThat(cluster.leaders()).singleElement().matches((leader) -> leader.gate.begin(JOB));
		});
	}

	@Test
	void whenAllInstancesAreReplacedShouldRunAJobOnExactlyOneNewInstance() {
		forSeeds((random) -> {
			SimulatedElection cluster = joined(random, 2 + random.nextInt(3), 1);
			List<SimulatedElection.Node> runs = new ArrayList<>();
			Runnable catchUp = () -> cluster.leaders()
				.stream()
				.filter((node) -> !runs.contains(node) && !node.jobs.wasStartedElsewhere(JOB) && node.gate.begin(JOB))
				.forEach((node) -> {
					runs.add(node);
					node.gate.end(JOB);
				});
			cluster.run(SETTLE, catchUp);
			List<SimulatedElection.Node> old = new ArrayList<>(cluster.nodes());
			Collections.shuffle(old, random);
			for (SimulatedElection.Node node : old) {
				cluster.join(0);
				cluster.run(Duration.ofSeconds(6), catchUp);
				cluster.nodes().remove(node);
				cluster.run(Duration.ofMillis(random.nextInt(3000)), catchUp);
			}
			cluster.run(SETTLE, catchUp);
			cluster.nodes().removeAll(cluster.leaders());
			cluster.run(SETTLE, catchUp);
			assertThat(runs).hasSize(2);
			assertThat(old).contains(runs.get(0)).doesNotContain(runs.get(1));
		});
	}

	@Test
	void eachNodeShouldSeeExactlyOneLeaderWhenEnvironmentsAreMixed() {
		forSeeds((random) -> {
			SimulatedElection cluster = new SimulatedElection(random, 1);
			for (int change = 0; change < 7; change++) {
				cluster.join(0, List.of("", "staging", "production").get(random.nextInt(3)));
				if (random.nextBoolean()) {
					cluster.leaders().forEach(SimulatedElection.Node::yield);
				}
				cluster.run(SETTLE, NOTHING);
				for (SimulatedElection.Node node : cluster.nodes()) {
					assertThat(cluster.leaders())
						.as("number of leaders in this node's environment, such as staging; nodes: %s", cluster.nodes())
						.filteredOn(
								(leader) -> node.environment.isEmpty() ? leader.name().equals(cluster.leaderAt(node))
										: leader.environment.isEmpty() || leader.environment.equals(node.environment))
						.extracting(SimulatedElection.Node::name)
						.containsExactly(cluster.leaderAt(node));
				}
			}
		});
	}

	@Test
	void whenALinkFailsSoonAfterALeaderChangeShouldNotElectASecondLeader() {
		forSeeds((random) -> {
			SimulatedElection cluster = joined(random, 1 + SimulatedElection.size(random), 1);
			cluster.nodes().remove(0);
			SimulatedElection.Node leader = cluster.nodes().get(0);
			cluster.run(Duration.ofMillis(1500 + random.nextInt(1500)), NOTHING);
			cluster.cut(leader, cluster.nodes().get(1));
			cluster.run(SETTLE, () -> assertThat(cluster.working()).isSubsetOf(leader));
			assertThat(cluster.nodes()).extracting(cluster::leaderAt).containsOnly(leader.name());
		});
	}

	@Test
	void whenLinksAreResetShouldKeepTheLeader() {
		forSeeds((random) -> {
			SimulatedElection cluster = joined(random, SimulatedElection.size(random) - random.nextInt(2), 1);
			SimulatedElection.Node leader = cluster.nodes().get(0);
			for (int round = 0; round < 4; round++) {
				cluster.reset(random.nextBoolean() ? leader : any(cluster, random));
				cluster.run(Duration.ofMillis(2500 + random.nextInt(500)),
						() -> assertThat(cluster.working()).containsExactly(leader));
			}
			assertThat(cluster.nodes()).extracting(cluster::leaderAt).containsOnly(leader.name());
			assertThat(cluster.nodes()).flatMap((node) -> node.log).isEmpty();
			assertThat(leader.timesGranted).isOne();
		});
	}

	@Test
	void failoverShouldBeDelayedOnlyIfTheHostOfTheCrashedLeaderIsUnreachable() {
		forSeeds((random) -> {
			SimulatedElection cluster = joined(random, 2 + random.nextInt(2), 1);
			cluster.delaySteps = 1;
			cluster.refuses = random.nextBoolean();
			cluster.nodes().remove(0);
			cluster.run(LostLeaders.TIMEOUT.minus(SimulatedElection.STEP), NOTHING);
			assertThat(cluster.leaders()).hasSize(cluster.refuses ? 1 : 0);
			cluster.run(LostLeaders.TIMEOUT, NOTHING);
			assertThat(cluster.leaders()).hasSize(1);
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void leadershipShouldChangeExactlyOnceWhenTheLeaderStops(boolean drainsFirst) {
		forSeeds((random) -> {
			int size = SimulatedElection.size(random);
			SimulatedElection cluster = joined(random, size, size / 2 + 1);
			SimulatedElection.Node leader = cluster.leaders().get(0);
			cluster.nodes().forEach((node) -> node.timesGranted = 0);
			if (drainsFirst) {
				leader.close();
			}
			else {
				leader.stop();
			}
			cluster.run(Duration.ofSeconds(6), () -> {
				if (leader.mayLeave() && random.nextBoolean()) {
					cluster.left.add(leader.name());
					cluster.nodes().remove(leader);
				}
			});
			assertThat(cluster.leaders()).hasSize(1);
			assertThat(cluster.nodes().stream().mapToInt((node) -> node.timesGranted).sum()).isOne();
		});
	}

	@Test
	void nodesThatAreShuttingDownShouldKeepVotingIfTheQuorumNeedsThem() {
		forSeeds((random) -> {
			int size = SimulatedElection.size(random);
			int minimum = size / 2 + 1;
			SimulatedElection cluster = joined(random, size, minimum);
			List<SimulatedElection.Node> stopping = new ArrayList<>(cluster.nodes().subList(0, size - minimum + 1));
			Collections.shuffle(stopping, random);
			for (SimulatedElection.Node node : stopping) {
				node.close();
				cluster.run(Duration.ofMillis(random.nextInt(500)), NOTHING);
			}
			cluster.run(SETTLE, NOTHING);
			assertThat(cluster.leaders()).hasSize(1).doesNotContainAnyElementsOf(stopping);
		});
	}

	/**
	 * Move fewer than half of the nodes to side 1. Their links do not go silent at the
	 * same moment.
	 */
	private static List<SimulatedElection.Node> cutOffAMinority(SimulatedElection cluster, Random random) {
		List<SimulatedElection.Node> all = new ArrayList<>(cluster.nodes());
		Collections.shuffle(all, random);
		List<SimulatedElection.Node> minority = all.subList(0, 1 + random.nextInt((all.size() - 1) / 2));
		for (SimulatedElection.Node other : all.subList(minority.size(), all.size())) {
			minority.forEach((node) -> cluster.cut(node, other));
			cluster.run(Duration.ofMillis(random.nextInt(150)), NOTHING);
		}
		minority.forEach((node) -> node.side = 1);
		cluster.heal();
		return minority;
	}

	private static List<String> splitBrainWarnings(SimulatedElection.Node node) {
		return node.log.stream().filter((line) -> line.contains("have both been leading")).toList();
	}

	private static List<SimulatedElection.Node> running(SimulatedElection cluster) {
		return cluster.nodes().stream().filter((node) -> node.jobs.running().contains(JOB)).toList();
	}

	private static SimulatedElection joined(Random random, int size, int minimum) {
		return join(new SimulatedElection(random, minimum), size);
	}

	private static SimulatedElection join(SimulatedElection cluster, int nodes) {
		for (int i = 0; i < nodes; i++) {
			cluster.join(0);
			cluster.run(Duration.ofSeconds(6), NOTHING);
		}
		return cluster;
	}

	private static void inject(SimulatedElection cluster, Random random) {
		int fault = (cluster.nodes().size() < 2) ? 0 : random.nextInt(8);
		switch (fault) {
			case 0, 1 -> cluster.join(random.nextInt(2));
			case 2 -> cluster.nodes().remove(any(cluster, random));
			case 3 -> any(cluster, random).pause(random.nextInt(140));
			case 4 -> cluster.nodes().forEach((node) -> node.side = random.nextInt(2));
			case 5 -> cluster.nodes().forEach((node) -> node.side = 0);
			case 6 -> cluster.reset(any(cluster, random));
			default -> any(cluster, random).toggleReadiness();
		}
	}

	private static void assertSettled(SimulatedElection cluster, int minimum) {
		cluster.run(SETTLE, NOTHING);
		cluster.nodes().stream().collect(Collectors.groupingBy((node) -> node.side)).values().forEach((side) -> {
			List<SimulatedElection.Node> leaders = cluster.leaders().stream().filter(side::contains).toList();
			boolean expected = side.size() >= minimum && side.stream().anyMatch((node) -> node.ready);
			assertThat(leaders)
				.as("number of leaders in partition %s (a leader needs a quorum and must be ready)", side)
				.hasSize(expected ? 1 : 0)
				.allMatch((leader) -> leader.ready);
			assertThat(side).extracting(cluster::leaderAt).containsOnly(expected ? leaders.get(0).name() : null);
		});
	}

	private static SimulatedElection.Node any(SimulatedElection cluster, Random random) {
		return cluster.nodes().get(random.nextInt(cluster.nodes().size()));
	}

	private static void forSeeds(Consumer<Random> history) {
		forSeeds(List.of(), history);
	}

	private static void forSeeds(List<Integer> known, Consumer<Random> history) {
		int first = Integer.getInteger("gossip.test.seed", 0);
		IntStream seeds = IntStream.range(first, first + Integer.getInteger("gossip.test.seeds", 60));
		for (int seed : Stream.concat(known.stream(), seeds.boxed()).toList()) {
			try {
				history.accept(new Random(new SplittableRandom(seed).nextLong()));
			}
			catch (AssertionError ex) {
				throw new AssertionError("Seed " + seed + ": " + ex.getMessage(), ex);
			}
		}
	}

}
