package io.macula.gossip.leader.election;

import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a leader which cannot do its work hands over, and that the lead then comes
 * to rest.
 */
class FailingLeaderSimulationIT {

	private static final SimulatedJob JOB = new SimulatedJob("sell", SimulatedJob.Kind.CRON, 2_000, 100);

	@Test
	@Timeout(value = 2, unit = TimeUnit.HOURS)
	void leadShouldEndOnAnInstanceThatCanWorkAfterOneRoundOfHandovers() {
		int first = Integer.getInteger("gossip.test.seed", 0);
		for (int seed = first; seed < first + Integer.getInteger("gossip.test.seeds", 100); seed++) {
			Random random = new Random(new SplittableRandom(seed).nextLong());
			SimulatedApplication application = start(2 + random.nextInt(4), random);
			List<SimulatedInstance> all = application.running;
			for (SimulatedInstance instance : all) {
				instance.failing = random.nextInt(3) != 0;
				instance.node.healthy = random.nextInt(4) != 0;
			}
			application.run(16_000L * all.size());
			ToIntFunction<SimulatedInstance> faults = (each) -> (each.node.healthy ? 0 : 2) + (each.failing ? 1 : 0);
			assertThat(all).as("seed %d", seed)
				.filteredOn((instance) -> instance.node.isLeader())
				.singleElement()
				.matches((leader) -> faults.applyAsInt(leader) == all.stream().mapToInt(faults).min().orElseThrow());
			// The leader may yield before it learns that its successor is unhealthy too
			int needless = all.stream().anyMatch((instance) -> !instance.node.healthy) ? 1 : 0;
			assertThat(grants(application)).as("seed %d", seed).isLessThanOrEqualTo(all.size() + needless);
			application.history.check(application.cluster.millis() - 5_000);
		}
	}

	@Test
	void jobThatFailsEverywhereShouldCostOneRoundOfHandoversInTenMinutes() {
		SimulatedApplication application = start(3, new Random(0));
		application.running.forEach((instance) -> instance.failing = true);
		application.run(590_000);
		assertThat(grants(application)).isEqualTo(3);
		application.run(600_000);
		assertThat(grants(application)).isBetween(4, 6);
		assertThat(application.history.log())
			.allMatch((line) -> line.matches("WARN Yielding .*\\[sell] keep failing.*"));
		assertThat(application.history.runs()).as("a run for each due time")
			.hasSizeGreaterThanOrEqualTo(1_190_000 / 2_000);
	}

	@Test
	void instanceThatHasYieldedShouldLeadAgainAfterASuccessElsewhere() {
		SimulatedApplication application = start(2, new Random(0));
		SimulatedInstance first = application.running.get(0);
		first.failing = true;
		application.run(20_000);
		first.failing = false;
		application.running.get(1).failing = true;
		assertThat(first.node.isLeader()).isFalse();
		application.run(20_000);
		assertThat(first.node.isLeader()).isTrue();
	}

	@Test
	void shortRunsOfFailuresShouldNotMoveTheLead() {
		SimulatedApplication application = start(2, new Random(0));
		for (int i = 0; i < 10; i++) {
			application.running.get(0).failing = i % 2 == 0;
			application.run(8_000);
		}
		assertThat(grants(application)).isOne();
	}

	@Test
	void leaderShouldNotYieldToAnInstanceThatLacksItsJobs() {
		SimulatedApplication application = start(1, new Random(0));
		application.start(List.of(), 1);
		application.running.get(0).failing = true;
		application.run(120_000);
		assertThat(grants(application)).isOne();
	}

	private static SimulatedApplication start(int size, Random random) {
		SimulatedApplication application = new SimulatedApplication(random, 1);
		for (int i = 0; i < size; i++) {
			application.start(List.of(JOB), 1);
			application.run(5_000);
		}
		application.running.forEach((instance) -> instance.node.log.removeIf((line) -> line.startsWith("INFO")));
		return application;
	}

	private static int grants(SimulatedApplication application) {
		return application.running.stream().mapToInt((instance) -> instance.node.timesGranted).sum();
	}

}
