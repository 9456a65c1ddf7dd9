package io.macula.gossip.leader.job;

import java.time.Clock;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.TaskScheduler;

/**
 * Gives a cron job without a zone that of its scheduler's clock, as Spring does. The jobs
 * wait until Spring has chosen the schedulers, so that none is created earlier.
 * Thread-safe.
 */
final class SchedulerZones {

	private static final Log logger = LogFactory.getLog(SchedulerZones.class);

	private final Function<String, TaskScheduler> schedulers;

	/** By job name, because a scoped bean declares its jobs many times. */
	private final Map<String, Runnable> waiting = new LinkedHashMap<>();

	private volatile boolean chosen;

	/**
	 * Create an instance.
	 * @param schedulers returns the scheduler for a qualifier, which may be empty
	 */
	SchedulerZones(Function<String, TaskScheduler> schedulers) {
		this.schedulers = schedulers;
	}

	/**
	 * Pass on a job with its schedulers' zones. If those are not known yet, pass it on as
	 * it is now, and again later.
	 */
	void apply(DeclaredJob job, Consumer<DeclaredJob> declare) {
		if (!this.chosen) {
			declare.accept(job);
		}
		Runnable apply = () -> declare.accept(new DeclaredJob(job.name(), job.startUpTask(),
				job.schedules().stream().map(this::inSchedulersZone).toList()));
		synchronized (this) {
			if (!this.chosen) {
				this.waiting.put(job.name(), apply);
				return;
			}
		}
		apply.run();
	}

	void schedulersChosen() {
		List<Runnable> waiting;
		synchronized (this) {
			this.chosen = true;
			waiting = List.copyOf(this.waiting.values());
			this.waiting.clear();
		}
		waiting.forEach(Runnable::run);
	}

	private CronSchedule inSchedulersZone(CronSchedule schedule) {
		ZoneId zone = (schedule.scheduler() != null) ? zoneOf(schedule.scheduler()) : null;
		return (zone != null) ? schedule.withZone(zone) : schedule;
	}

	/**
	 * A mock has no clock. A decorator that inherits {@link TaskScheduler#getClock()}
	 * returns a new one for each call, which says nothing about the scheduler inside.
	 */
	private @Nullable ZoneId zoneOf(String qualifier) {
		try {
			TaskScheduler scheduler = this.schedulers.apply(qualifier);
			Clock clock = scheduler.getClock();
			return (clock != null && clock == scheduler.getClock()) ? clock.getZone() : null;
		}
		catch (RuntimeException ex) {
			// Spring reports a missing scheduler
			logger.debug("Failed to read the time zone of a scheduler", ex);
			return null;
		}
	}

}
