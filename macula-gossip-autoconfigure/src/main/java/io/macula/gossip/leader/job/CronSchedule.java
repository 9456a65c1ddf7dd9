package io.macula.gossip.leader.job;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.support.CronExpression;

/**
 * One cron expression of a job.
 *
 * @param job the job's name
 * @param expression the expression
 * @param zone the zone in which Spring evaluates it
 * @param scheduler the qualifier of the scheduler whose clock gives the zone, or
 * {@code null} if the annotation has one
 */
public record CronSchedule(String job, CronExpression expression, ZoneId zone, @Nullable String scheduler) {

	CronSchedule withZone(ZoneId zone) {
		return new CronSchedule(this.job, this.expression, zone, this.scheduler);
	}

	/**
	 * Return the name by which all instances know this schedule. A deployment that
	 * changes the expression starts a new schedule.
	 */
	public String key() {
		return this.job + " " + this.expression + " " + this.zone;
	}

	/**
	 * Return a name that stays the same when the scheduler's zone becomes known.
	 */
	public String declaration() {
		return (this.scheduler != null) ? this.job + " " + this.expression : key();
	}

	/**
	 * Return the next time at which a run is due, or {@link Instant#MAX}.
	 */
	public Instant next(Instant after) {
		ZonedDateTime next = this.expression.next(after.atZone(this.zone));
		return (next != null) ? next.toInstant() : Instant.MAX;
	}

}
