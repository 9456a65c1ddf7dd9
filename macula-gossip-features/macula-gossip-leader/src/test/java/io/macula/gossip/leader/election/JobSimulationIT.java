package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the scheduling of leader-only jobs, on a virtual clock.
 * {@code -Dgossip.test.seeds} sets the number of random scenarios.
 */
class JobSimulationIT {

	private static final SimulatedJob CRON = new SimulatedJob("report", SimulatedJob.Kind.CRON, 20_000, 100);

	private static final SimulatedJob TASK = new SimulatedJob("migrate", SimulatedJob.Kind.START_UP, 0, 100);

	private final SimulatedApplication application = new SimulatedApplication(new Random(0), 1);

	@Test
	@Timeout(value = 2, unit = TimeUnit.HOURS)
	void randomScenariosShouldSatisfyTheDocumentedJobGuarantees() {
		int first = Integer.getInteger("gossip.test.seed", 0);
		int seeds = Integer.getInteger("gossip.test.seeds", 150);
		long runs = 0;
		for (int seed = first; seed < first + seeds; seed++) {
			try {
				runs += new JobScenario(seed).run().runs().size();
			}
			catch (AssertionError ex) {
				throw new AssertionError("Seed " + seed + ": " + ex.getMessage(), ex);
			}
		}
		assertThat(runs).isGreaterThan(seeds);
	}

	@Test
	void newLeaderShouldSkipADelayedCronRunThatThePreviousLeaderAlreadyExecuted() {
		SimulatedInstance leader = start(CRON);
		SimulatedInstance follower = start(CRON);
		this.application.run(9_000);
		follower.keepBusy(5_000);
		this.application.run(2_000);
		leader.node.stop();
		this.application.runUntil(follower.node::isLeader);
		assertThat(follower.callDirectly(CRON)).isTrue();
		this.application.run(20_000);
		assertThat(this.application.history.runs()).extracting((run) -> run.instance).containsExactly(leader, follower);
		assertThat(follower.node.log).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "20000,23000,0", "60000,33000,1" })
	void newLeaderShouldDelayARenamedJobWhileThePreviousLeaderStillRunsIt(long duration, long begin, int warnings) {
		SimulatedJob export = new SimulatedJob("export", SimulatedJob.Kind.FIXED_DELAY, 100_000, duration);
		SimulatedInstance old = start(export);
		SimulatedInstance renamed = start(export.renamed());
		this.application.run(3_000);
		old.node.toggleReadiness();
		this.application.run(30_000);
		assertThat(renamed.runs.get(0).begin - old.startedAt).isBetween(begin, begin + 2_000);
		assertThat(renamed.node.log).hasSize(warnings);
	}

	@Test
	void skippingAManualJobCallShouldNotCancelADelayedCronRun() {
		SimulatedInstance only = start(CRON);
		this.application.run(30_000);
		only.keepBusy(12_000);
		only.node.toggleReadiness();
		this.application.run(7_000);
		assertThat(only.callDirectly(CRON)).isFalse();
		only.node.toggleReadiness();
		this.application.run(7_000);
		assertThat(only.runs).hasSize(2);
		assertThat(only.node.log).noneMatch((line) -> line.contains("missed"));
	}

	@ParameterizedTest
	@CsvSource({ "true,20000", "false,0" })
	void newLeaderShouldDelayAnUnfinishedJobOnlyIfThePreviousLeaderLeftGracefully(boolean left, long skipped) {
		SimulatedJob export = new SimulatedJob("export", SimulatedJob.Kind.CRON, 2_000, 600_000);
		SimulatedInstance leader = start(export);
		SimulatedInstance successor = start(export);
		leader.node.stop();
		this.application.run(3_000);
		if (left) {
			this.application.cluster.left.add(leader.node.name());
		}
		this.application.kill(leader);
		long down = this.application.cluster.millis();
		this.application.run(30_000);
		assertThat(successor.runs.get(0).begin - down).isBetween(skipped, skipped + 3_000);
		assertThat(successor.node.log).hasSize(left ? 1 : 2)
			.last()
			.asString()
			.matches("WARN .* runs of export.*missed.*");
	}

	@Test
	void renamedFollowerShouldNotBecomeLeader() {
		SimulatedInstance leader = start(TASK);
		SimulatedInstance follower = start(TASK);
		follower.node.rename(4);
		this.application.run(20_000);
		assertThat(follower.runs).isEmpty();
		assertThat(this.application.cluster.leaderAt(follower.node)).isEqualTo(leader.node.name());
	}

	@Test
	void newLeaderShouldStartACronRunLateIfThePreviousLeaderStoppedBeforeRunningIt() {
		SimulatedInstance leader = start(CRON);
		SimulatedInstance follower = start(CRON);
		leader.keepBusy(15_000);
		this.application.run(12_000);
		leader.node.stop();
		this.application.run(3_000);
		assertThat(this.application.history.runs()).singleElement()
			.matches((run) -> run.instance == follower && run.due == CRON.dueAt(run.begin));
		assertThat(follower.node.log).isEmpty();
	}

	@Test
	void newLeaderShouldReportACronRunAsPossiblyMissedDuringAPartition() {
		this.application.cluster.minorityWait = Duration.ZERO;
		SimulatedInstance leader = start(CRON);
		SimulatedInstance successor = start(CRON);
		SimulatedInstance apart = start(CRON);
		apart.node.side = 1;
		this.application.run(23_000);
		leader.keepBusy(60_000);
		this.application.run(25_000);
		leader.node.stop();
		this.application.run(3_000);
		assertThat(successor.runs).hasSize(1);
		assertThat(successor.node.log).singleElement().asString().contains("may have been missed");
	}

	@Test
	void followerShouldWarnAfterTenMinutesIfTheLeaderLacksOneOfItsJobs() {
		SimulatedInstance old = start(CRON.renamed());
		SimulatedElection.Node added = start(CRON).node;
		this.application.run(19_000);
		assertThat(added.candidate.warnings()).isEmpty();
		this.application.run(3_000);
		String message = added.candidate.warnings().get(0);
		assertThat(message).contains("[report]", old.node.name().value(), "leader.candidate=false");
		this.application.run(570_000);
		assertThat(added.log).containsExactly("INFO " + message);
		this.application.run(60_000);
		old.node.stop();
		this.application.runUntil(added::isLeader);
		assertThat(added.log).containsExactly("INFO " + message, "WARN " + message);
		assertThat(added.candidate.warnings()).isEmpty();
	}

	@Test
	void leadShouldMoveOnceToTheCandidateThatHasAllJobsAndMore() {
		List<SimulatedInstance> web = List.of(start(TASK), start(TASK), start(TASK));
		SimulatedInstance worker = start(TASK, CRON);
		this.application.run(15_000);
		assertThat(web.get(0).node.isLeader()).isTrue();
		this.application.run(120_000);
		assertThat(worker.node.isLeader()).isTrue();
		assertThat(web).extracting((instance) -> instance.node.timesGranted).containsExactly(1, 0, 0);
	}

	@Test
	void leaderShouldNotYieldWhileACandidateWithoutItsJobsIsNext() {
		SimulatedInstance leader = start(CRON);
		start(CRON.renamed());
		start(CRON, TASK);
		this.application.run(120_000);
		assertThat(leader.node.isLeader()).isTrue();
		assertThat(leader.node.timesGranted).isOne();
	}

	@ParameterizedTest
	@CsvSource({ "true", "false" })
	void leaderShouldYieldOnlyToACandidateThatHasItsOtherMethods(boolean shared) {
		SimulatedInstance worker = start();
		worker.node.gate.declareOther("archive.purge");
		SimulatedInstance web = start(TASK);
		web.node.gate.declareOther(shared ? "archive.purge" : "index.rebuild");
		this.application.run(120_000);
		assertThat(web.node.isLeader()).isEqualTo(shared);
		assertThat(worker.node.isLeader()).isEqualTo(!shared);
	}

	@Test
	void candidateThatIsNotReadyShouldNotMakeTheLeaderYield() {
		SimulatedInstance web = start(TASK);
		start(TASK, CRON).node.toggleReadiness();
		this.application.run(120_000);
		assertThat(web.node.isLeader()).isTrue();
		assertThat(web.node.timesGranted).isOne();
	}

	@Test
	void followerShouldNotWarnWhenItStopsWithoutRunningAStartUpTaskThatTheLeaderLacks() {
		start();
		SimulatedInstance added = start(TASK);
		added.node.stop();
		assertThat(added.node.log).isEmpty();
	}

	@Test
	void runShouldStayAdmittedWhileItsInstanceIsLinkedWithItsSuccessor() {
		SimulatedJob export = new SimulatedJob("export", SimulatedJob.Kind.FIXED_DELAY, 1_000, 90_000);
		SimulatedInstance leader = start(export);
		SimulatedInstance successor = start(export);
		leader.node.yield();
		this.application.run(120_000);
		assertThat(leader.runs).singleElement().matches((run) -> run.end - run.begin >= export.duration());
		assertThat(successor.runs.get(0).begin).isGreaterThanOrEqualTo(leader.runs.get(0).end);
	}

	@ParameterizedTest
	@CsvSource({ "CRON, true", "CRON, false", "FIXED_RATE, true", "FIXED_RATE, false" })
	void successorShouldWarnOnlyIfTheLeaderWasLostDuringARun(SimulatedJob.Kind kind, boolean during) {
		SimulatedJob export = new SimulatedJob("export", kind, 20_000, 5_000);
		SimulatedInstance leader = start(export);
		SimulatedInstance successor = start(export);
		SimulatedInstance third = start(export);
		int runs = leader.runs.size();
		this.application.runUntil(() -> leader.runs.size() > runs);
		this.application.run(during ? 3_000 : 6_000);
		this.application.kill(leader);
		this.application.run(10_000);
		assertThat(successor.node.log).hasSize(during ? 1 : 0)
			.allMatch((line) -> line.matches("WARN .*export.* may be incomplete.*"));
		assertThat(third.node.log).isEmpty();
	}

	@Test
	void messageOfARunShouldNotCarryTheTimesOfAllTasks() {
		SimulatedJob[] jobs = IntStream.range(0, 100)
			.mapToObj((i) -> new SimulatedJob("job" + i, SimulatedJob.Kind.CRON, 60_000, 2))
			.toArray(SimulatedJob[]::new);
		SimulatedInstance leader = start(jobs);
		start(jobs);
		start(jobs);
		this.application.cluster.largestReport = 0;
		this.application.runUntil(() -> leader.runs.size() >= jobs.length);
		assertThat(this.application.cluster.largestReport).isBetween(1, 5);
	}

	private SimulatedInstance start(SimulatedJob... jobs) {
		SimulatedInstance instance = this.application.start(List.of(jobs), 1);
		this.application.run(5_000);
		return instance;
	}

}
