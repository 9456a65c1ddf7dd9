package io.macula.gossip.service.loop;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.junit.jupiter.api.Test;

import org.springframework.core.task.TaskRejectedException;
import org.springframework.scheduling.TaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.reset;

/**
 * Tests for {@link LoopTicks}.
 */
class LoopTicksTests {

	private static final Duration INTERVAL = Duration.ofMillis(1500);

	private final TaskScheduler scheduler = mock();

	private final List<Throwable> rejections = new ArrayList<>();

	private long now;

	private final LoopTicks ticks = new LoopTicks(this.scheduler, () -> this.now, INTERVAL, (number) -> {
	}, this.rejections::add);

	/**
	 * No error must be reported if the scheduler rejects the gossip loop's tasks only
	 * briefly. Such rejections are normal during shutdown, because Spring shuts down the
	 * scheduler before it stops the gossip service.
	 */
	@Test
	void whenSchedulerRejectsTasksBrieflyShouldReportNoError() {
		rejectTasks();
		requestTick();
		requestTick();
		assertThat(this.rejections).isEmpty();
	}

	@Test
	void whenSchedulerRejectsTasksForAWholeIntervalShouldReportAnError() {
		rejectTasks();
		requestTick();
		this.now = INTERVAL.toNanos();
		requestTick();
		assertThat(this.rejections).hasSize(1).first().isInstanceOf(TaskRejectedException.class);
	}

	@Test
	void whenSchedulerRejectsTasksIntermittentlyShouldReportNoError() {
		rejectTasks();
		requestTick();
		acceptTasks();
		requestTick();
		rejectTasks();
		this.now = INTERVAL.toNanos();
		requestTick();
		assertThat(this.rejections).isEmpty();
	}

	private void requestTick() {
		this.now++;
		this.ticks.arrived(Long.MAX_VALUE, this.now);
		this.ticks.schedule(Objects.requireNonNull(this.ticks.request(this.now, this.now)));
	}

	private void acceptTasks() {
		reset(this.scheduler);
		given(this.scheduler.getClock()).willReturn(Clock.systemUTC());
	}

	private void rejectTasks() {
		acceptTasks();
		given(this.scheduler.schedule(any(Runnable.class), any(Instant.class)))
			.willThrow(new TaskRejectedException("shutting down"));
	}

}
