package io.macula.gossip.leader.election;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;

import io.macula.gossip.leader.job.CronSchedule;
import io.macula.gossip.leader.job.DeclaredJob;
import org.junit.jupiter.api.Test;

import org.springframework.scheduling.support.CronExpression;

import static org.assertj.core.api.Assertions.assertThat;

class CronRunsTests {

	private static final CronSchedule EVERY_TEN_SECONDS = new CronSchedule("job",
			CronExpression.parse("*/10 * * * * *"), ZoneOffset.UTC, "");

	private final CronRuns leader = startedAt(1_000);

	private final CronRuns follower = startedAt(2_000);

	@Test
	void newLeaderShouldNotReportACronRunAsMissedIfThePreviousLeaderExecutedIt() {
		this.leader.running("job", 9_999);
		this.follower.skipped("job", (schedule) -> false, 13_000);
		this.follower.merge(this.leader.report());
		assertThat(this.follower.takeOver("job", 31_000)).isEmpty();
	}

	@Test
	void newLeaderShouldReportEachMissedCronRunOnlyOnce() {
		this.leader.running("job", 10_001);
		this.follower.merge(this.leader.report());
		this.follower.skipped("job", (schedule) -> false, 30_001);
		assertThat(this.follower.takeOver("job", 31_000)).containsExactly(
				new CronRuns.Missed(EVERY_TEN_SECONDS, 2, Instant.ofEpochSecond(20), Instant.ofEpochSecond(30)));
		assertThat(this.follower.takeOver("job", 31_000)).isEmpty();
	}

	@Test
	void newLeaderShouldReportACronRunThatWasMissedBeforeItsOwnStartUp() {
		this.leader.running("job", 10_001);
		CronRuns newcomer = startedAt(25_000);
		newcomer.merge(this.leader.report());
		assertThat(newcomer.takeOver("job", 31_000)).extracting(CronRuns.Missed::first)
			.containsExactly(Instant.ofEpochSecond(20));
	}

	@Test
	void newLeaderShouldReportNoMissedRunsIfThePreviousLeaderDidNotShareItsSchedule() {
		this.follower.skipped("job", (schedule) -> true, 30_001);
		assertThat(this.follower.takeOver("job", 31_000)).isEmpty();
	}

	@Test
	void newLeaderShouldNotSkipFutureRunsIfThePreviousLeadersClockWasAhead() {
		this.leader.running("job", 3_600_000);
		this.follower.merge(this.leader.report());
		this.follower.takeOver("job", 11_000);
		assertThat(this.follower.triggered("job", 12_000)).isTrue();
		assertThat(this.follower.triggered("job", 20_000)).isFalse();
	}

	@Test
	void reportThatArrivesBeforeTheSchedulerIsChosenShouldCount() {
		this.leader.running("job", 10_001);
		CronRuns newcomer = new CronRuns();
		newcomer.declare(
				new DeclaredJob("job", false,
						List.of(new CronSchedule("job", EVERY_TEN_SECONDS.expression(), ZoneOffset.ofHours(2), ""))),
				25_000);
		newcomer.merge(this.leader.report());
		newcomer.declare(new DeclaredJob("job", false, List.of(EVERY_TEN_SECONDS)), 26_000);
		assertThat(newcomer.report()).isEqualTo(this.leader.report());
	}

	private static CronRuns startedAt(long time) {
		CronRuns runs = new CronRuns();
		runs.declare(new DeclaredJob("job", false, List.of(EVERY_TEN_SECONDS)), time);
		return runs;
	}

}
