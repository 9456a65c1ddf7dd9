package io.macula.gossip.leader.election;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.leader.LeaderOnly;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LeaderOnly} listeners of {@link NodeDownEvent}, on a virtual clock.
 */
@Tag("slow")
class NodeDownSimulationIT {

	private SimulatedApplication application;

	@Test
	void nodeDownListenerShouldRunOnceForEachInstanceThatCrashesOrStops() {
		for (int seed : seeds()) {
			Random random = new Random(new SplittableRandom(seed).nextLong());
			List<SimulatedInstance> all = start(random, 1, SimulatedElection.size(random));
			List<NodeName> gone = new ArrayList<>();
			while (this.application.running.size() > 1) {
				List<SimulatedInstance> victims = new ArrayList<>(this.application.running);
				Collections.shuffle(victims, random);
				for (SimulatedInstance victim : victims.subList(0, 1 + random.nextInt(victims.size() - 1))) {
					gone.add(victim.node.name());
					if (random.nextInt(4) == 0) {
						victim.node.stop();
					}
					else {
						this.application.kill(victim);
					}
				}
				this.application.run(9_000);
			}
			assertThat(all)
				.as("the node-down listener ran once for each crashed or stopped node (random seed %d)", seed)
				.flatMap((instance) -> instance.released)
				.containsExactlyInAnyOrderElementsOf(gone);
			assertThat(all).as("no instance logged an INFO or WARN message (random seed %d)", seed)
				.flatMap((instance) -> instance.node.log)
				.isEmpty();
		}
	}

	@Test
	@Timeout(value = 2, unit = TimeUnit.HOURS)
	void minorityThatIsCutOffShouldReleaseNobodyAndBeReleasedOnce() {
		for (int seed : seeds()) {
			Random random = new Random(new SplittableRandom(seed).nextLong());
			int size = SimulatedElection.size(random);
			List<SimulatedInstance> all = new ArrayList<>(start(random, random.nextBoolean() ? 1 : size / 2 + 1, size));
			Collections.shuffle(all, random);
			List<SimulatedInstance> minority = all.subList(0, 1 + random.nextInt((size - 1) / 2));
			List<SimulatedInstance> majority = all.subList(minority.size(), size);
			// The links do not go silent at the same moment
			for (SimulatedInstance other : majority) {
				minority.forEach((instance) -> this.application.cluster.cut(instance.node, other.node));
				this.application.run(100);
			}
			this.application.run(15_000);
			assertThat(minority).as("seed %d", seed)
				.allSatisfy((instance) -> assertThat(instance.node.candidate.warnings())
					.anyMatch((warning) -> warning.contains("cut off")));
			this.application.cluster.heal();
			this.application.run(12_000);
			assertThat(minority).as("seed %d", seed).flatMap((instance) -> instance.released).isEmpty();
			assertThat(majority).as("seed %d", seed)
				.flatMap((instance) -> instance.released)
				.containsExactlyInAnyOrderElementsOf(
						minority.stream().map((instance) -> instance.node.name()).toList());
		}
	}

	@Test
	void survivorShouldReleaseTheSilentNodesOnceANewInstanceMakesHalf() {
		List<SimulatedInstance> all = start(new Random(0), 1, 3);
		all.get(0).node.side = 1;
		this.application.run(30_000);
		assertThat(all.get(0).released).isEmpty();
		this.application.start(List.of(), 1).node.side = 1;
		this.application.run(12_000);
		assertThat(all.get(0).released).containsExactlyInAnyOrder(all.get(1).node.name(), all.get(2).node.name());
		assertThat(all.get(0).node.candidate.warnings()).isEmpty();
	}

	@Test
	@Timeout(value = 2, unit = TimeUnit.HOURS)
	void whenTheLeaderIsRedeployedWhileItHoldsCallsShouldMakeEachOnce() {
		for (int seed : seeds()) {
			Random random = new Random(new SplittableRandom(seed).nextLong());
			List<SimulatedInstance> all = loseThreeOfFive(random);
			List<SimulatedInstance> reachable = new ArrayList<>(all.subList(0, 2));
			int stopAfter = random.nextInt(4);
			for (int started = 0; started <= 3; started++) {
				if (started == stopAfter) {
					all.get(0).node.close();
				}
				if (started < 3) {
					reachable.add(this.application.start(List.of(), 1));
				}
				// The leader either has time for its calls, or clearly has not
				this.application.run(random.nextBoolean() ? random.nextInt(1_000) : 10_000);
			}
			this.application.run(12_000);
			assertThat(reachable).as("seed %d", seed)
				.flatMap((instance) -> instance.released)
				.containsExactlyInAnyOrderElementsOf(
						IntStream.of(0, 2, 3, 4).mapToObj((index) -> all.get(index).node.name()).toList());
			// A new instance that links with the successor after the stop cannot know
			assertThat(all.subList(0, 2)).as("seed %d", seed)
				.flatMap((instance) -> instance.node.log)
				.noneMatch((line) -> line.contains("may have run on no instance"));
		}
	}

	@Test
	void whenNewInstancesLinkWithEachOtherFirstShouldQueueThemBehindTheHolders() {
		List<SimulatedInstance> all = loseThreeOfFive(new Random(0));
		SimulatedInstance first = this.application.start(List.of(), 1);
		SimulatedInstance second = this.application.start(List.of(), 1);
		// The first one reaches as many instances as the leader, but not the same
		this.application.cluster.cut(first.node, all.get(1).node);
		all.subList(0, 2).forEach((holder) -> this.application.cluster.cut(second.node, holder.node));
		this.application.run(2_000);
		this.application.cluster.heal();
		this.application.run(2_000);
		all.get(0).node.close();
		this.application.run(20_000);
		assertThat(all.get(1).released).containsExactlyInAnyOrderElementsOf(
				IntStream.of(0, 2, 3, 4).mapToObj((index) -> all.get(index).node.name()).toList());
	}

	@Test
	void onlyTheLastHolderOfACallShouldWarnWhenItStops() {
		List<SimulatedInstance> all = loseThreeOfFive(new Random(0));
		for (SimulatedInstance holder : all.subList(0, 2)) {
			holder.node.close();
			this.application.run(5_000);
		}
		assertThat(all.get(0).node.log).noneMatch((line) -> line.contains("may have run on no instance"));
		assertThat(all.get(1).node.log).filteredOn((line) -> line.matches("WARN .*may have run on no instance.*"))
			.hasSize(3);
	}

	private List<SimulatedInstance> loseThreeOfFive(Random random) {
		List<SimulatedInstance> all = start(random, 1, 5);
		for (int i = 2; i < 5; i++) {
			all.get(i).node.side = i;
			this.application.run(random.nextInt(1_000));
		}
		this.application.run(15_000);
		return all;
	}

	@Test
	void lossesThatAreApartShouldEachBeReleased() {
		List<SimulatedInstance> all = start(new Random(0), 1, 4);
		for (int i = 0; i < 3; i++) {
			all.get(i).node.side = i + 1;
			this.application.run(12_000);
			assertThat(all.get(i + 1).released).contains(all.get(i).node.name());
		}
	}

	@Test
	void newLeaderShouldHandleQueuedNodeDownEventsOnlyForNodesThatAreStillDown() {
		List<SimulatedInstance> all = start(new Random(0), 3, 4);
		all.get(3).node.side = 1;
		this.application.kill(all.get(0));
		this.application.run(9_000);
		this.application.kill(all.get(2));
		// They only vote. Otherwise the one that links first would lead.
		all.get(3).node.toggleReadiness();
		all.get(3).node.side = 0;
		this.application.run(3_000);
		this.application.start(List.of(), 1).node.toggleReadiness();
		this.application.run(9_000);
		assertThat(all).flatMap((instance) -> instance.released)
			.containsExactly(all.get(0).node.name(), all.get(2).node.name());
	}

	@Test
	void followerShouldWarnAboutANodeThatCrashedBeforeTheNewLeaderJoined() {
		List<SimulatedInstance> all = start(new Random(0), 1, 2);
		all.get(1).node.toggleReadiness();
		this.application.kill(all.get(0));
		this.application.run(3_000);
		this.application.start(List.of(), 1);
		this.application.run(9_000);
		assertThat(all.get(1).node.log).singleElement().asString().contains("WARN", all.get(0).node.name().value());
	}

	@Test
	void stoppingNodeShouldLogNodeDownEventsThatNoLeaderHandled() {
		List<SimulatedInstance> all = start(new Random(0), 2, 2);
		this.application.kill(all.get(0));
		this.application.run(3_000);
		all.get(1).node.stop();
		this.application.run(3_000);
		assertThat(all.get(1).node.log).singleElement().asString().contains("INFO", all.get(0).node.name().value());
	}

	@Test
	void whenTooManyEventsAreQueuedShouldDropTheOldestAndWarnOnce() {
		SimulatedInstance only = start(new Random(0), 2, 1).get(0);
		List<NodeName> nodes = IntStream.range(0, 1030)
			.mapToObj((index) -> NodeName.of("n" + index + "@host"))
			.toList();
		nodes.forEach(only::nodeDown);
		this.application.start(List.of(), 1);
		this.application.run(9_000);
		assertThat(only.released).isEqualTo(nodes.subList(6, 1030));
		assertThat(only.node.log).singleElement().asString().startsWith("WARN More than 1024");
	}

	private static int[] seeds() {
		int first = Integer.getInteger("gossip.test.seed", 0);
		return IntStream.range(first, first + Integer.getInteger("gossip.test.seeds", 150)).toArray();
	}

	private List<SimulatedInstance> start(Random random, int minimum, int instances) {
		this.application = new SimulatedApplication(random, minimum);
		for (int i = 0; i < instances; i++) {
			this.application.start(List.of(), 1);
			this.application.run(5_000);
		}
		return List.copyOf(this.application.running);
	}

}
