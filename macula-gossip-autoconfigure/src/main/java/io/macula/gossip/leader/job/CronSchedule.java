package io.macula.gossip.leader.job;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;

import org.springframework.scheduling.support.CronExpression;

/**
 * One cron expression of a job.
 */
public record CronSchedule(String job, CronExpression expression, ZoneId zone) {

	/**
	 * Return the name by which all instances know this schedule. A deployment that
	 * changes the expression starts a new schedule.
	 */
	public String key() {
		return this.job + " " + this.expression + " " + this.zone;
	}

	/**
	 * Return the next time at which a run is due, or {@link Instant#MAX}.
	 */
	public Instant next(Instant after) {
		ZonedDateTime next = this.expression.next(after.atZone(this.zone));
		return (next != null) ? next.toInstant() : Instant.MAX;
	}

}
