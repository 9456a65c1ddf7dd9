package io.macula.gossip.leader.task;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.leader.gate.JobGate;
import io.macula.gossip.leader.gate.TaskLedger;
import io.macula.gossip.leader.gate.TaskName;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.SimpleTriggerContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;

/**
 * Tests for the time limits of {@link TrackedTask} and {@link TaskRun}.
 */
class TrackedTaskTests {

	private static final TaskName NAME = new TaskName("daily");

	private final JobGate gate = mock(JobGate.class);

	private final TaskLedger ledger = mock(TaskLedger.class);

	private final List<TaskRun> runs = new ArrayList<>();

	private final List<Runnable> submitted = new ArrayList<>();

	private Instant now = Instant.EPOCH;

	private final TrackedTasks tasks = new TrackedTasks(() -> this.gate, (job) -> false,
			() -> Duration.between(Instant.EPOCH, this.now).toNanos());

	@BeforeEach
	void useLedger() {
		given(this.gate.tasks()).willReturn(this.ledger);
	}

	@ParameterizedTest
	@CsvSource({ "600, 1, 0", "601, 0, 1" })
	void skippedRunShouldStartLateOnlyWithinTenMinutes(int seconds, int lateRuns, int reports) {
		InstantSource time = () -> this.now;
		Clock clock = time.withZone(ZoneOffset.UTC);
		DueTimes dueTimes = new DueTimes(new CronTrigger("@daily", ZoneOffset.UTC), clock);
		TrackedTask task = add(new Schedule(dueTimes, null));
		this.now = dueTimes.nextExecution(new SimpleTriggerContext(clock));
		task.run();
		assertThat(call()).isFalse();
		this.runs.get(0).end();
		given(this.ledger.isOwed(any(), anyLong())).willReturn(true);
		given(this.gate.mayBegin("job")).willReturn(true);
		this.now = this.now.plusSeconds(seconds);
		this.tasks.step();
		assertThat(this.submitted).hasSize(lateRuns);
		then(this.ledger).should(times(reports)).missed(any());
	}

	@ParameterizedTest
	@CsvSource({ "true, 30, true", "true, 31, false", "false, 30, false", "false, 31, true" })
	void firstCallShouldDecideUntilThirtySecondsAfterTheLeadChanges(boolean led, int seconds, boolean runs) {
		given(this.ledger.beginPeriodic(NAME, "job")).willReturn(led);
		add(new Schedule(null, Duration.ofDays(1))).run();
		assertThat(call()).isEqualTo(led);
		given(this.gate.leads()).willReturn(!led);
		given(this.gate.begin("job")).willReturn(!led);
		this.now = this.now.plusSeconds(seconds);
		assertThat(call()).isEqualTo(runs);
	}

	@Test
	void asynchronousCallShouldKeepItsRunUnfinishedUntilAShutdownCanWaitForIt() {
		given(this.ledger.beginPeriodic(NAME, "job")).willReturn(true);
		add(new Schedule(null, Duration.ofDays(1))).run();
		TaskRun run = this.runs.get(0);
		run.called();
		run.end();
		assertThat(run.isUnfinished()).as("in the executor's queue").isTrue();
		run.propose("job");
		this.now = this.now.plusSeconds(2);
		assertThat(run.isUnfinished()).as("waiting for the other candidates").isTrue();
		assertThat(call()).isTrue();
		assertThat(run.isUnfinished()).as("admitted").isTrue();
		run.entered();
		assertThat(run.isUnfinished()).isFalse();
	}

	private TrackedTask add(Schedule schedule) {
		return this.tasks.add(NAME, schedule, this.runs::add, (late) -> {
			this.submitted.add(late);
			return null;
		});
	}

	private boolean call() {
		return this.runs.get(0).begin("job", false, () -> mock(Runnable.class));
	}

}
