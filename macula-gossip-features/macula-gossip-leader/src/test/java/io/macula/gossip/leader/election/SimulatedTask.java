package io.macula.gossip.leader.election;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

import io.macula.gossip.leader.gate.TaskName;
import io.macula.gossip.leader.task.DueTimes;
import io.macula.gossip.leader.task.Schedule;
import io.macula.gossip.leader.task.TaskRun;
import io.macula.gossip.leader.task.TrackedTask;
import io.macula.gossip.leader.task.TrackedTasks;

import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * Triggers a {@link TrackedTask} on a {@link SimulatedScheduler}, as Spring's thread pool
 * does.
 */
final class SimulatedTask {

	private final SimulatedJob job;

	private final SimulatedScheduler scheduler;

	private final Clock clock;

	private final DueTimes dueTimes;

	private final TrackedTask task;

	private long due;

	/**
	 * Schedule a job.
	 * @param body makes a run, and then calls its second argument
	 */
	SimulatedTask(SimulatedJob job, TrackedTasks tasks, SimulatedScheduler scheduler, LongSupplier millis,
			BiConsumer<TaskRun, Runnable> body) {
		InstantSource time = () -> Instant.ofEpochMilli(millis.getAsLong());
		boolean cron = job.kind() == SimulatedJob.Kind.CRON;
		this.job = job;
		this.scheduler = scheduler;
		this.clock = time.withZone(ZoneOffset.UTC);
		this.dueTimes = cron ? new DueTimes(new CronTrigger(job.cron(), ZoneOffset.UTC), this.clock) : null;
		this.task = tasks.add(new TaskName(job.name()),
				new Schedule(this.dueTimes, cron ? null : Duration.ofMillis(job.period())),
				(run) -> body.accept(run, () -> {
					if (!run.isLate()) {
						scheduleNext();
					}
				}), (late) -> {
					scheduler.schedule(0, late);
					return null;
				});
		schedule(cron ? nextDueTime() : this.clock.millis());
	}

	private void scheduleNext() {
		long next = switch (this.job.kind()) {
			case CRON -> nextDueTime();
			case FIXED_RATE -> this.due + this.job.period();
			default -> this.clock.millis() + this.job.period();
		};
		schedule(next);
	}

	private long nextDueTime() {
		return this.dueTimes.nextExecution(new SimpleTriggerContext(this.clock)).toEpochMilli();
	}

	private void schedule(long due) {
		this.due = due;
		this.scheduler.schedule(due, () -> {
			if (!this.task.run()) {
				scheduleNext();
			}
		});
	}

}
