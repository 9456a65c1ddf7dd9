package io.macula.gossip.leader.job;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.support.CronExpression;

/**
 * One cron expression of a job.
 *
 * @param job the job's name
 * @param expression the expression
 * @param zone the zone in which Spring evaluates it
 * @param declaredZone the annotation's zone, or else the default zone when the job's bean
 * was created
 * @param scheduler the qualifier of the scheduler whose clock gives the zone, or
 * {@code null} if the annotation has one
 */
public record CronSchedule(String job, CronExpression expression, ZoneId zone, ZoneId declaredZone,
		@Nullable String scheduler) {

	public CronSchedule(String job, CronExpression expression, ZoneId zone) {
		this(job, expression, zone, zone, null);
	}

	CronSchedule withZone(ZoneId zone) {
		return new CronSchedule(this.job, this.expression, zone, this.declaredZone, this.scheduler);
	}

	/**
	 * Return the name by which all instances know this schedule. A deployment that
	 * changes the expression starts a new schedule.
	 */
	public String key() {
		return key(this.declaredZone);
	}

	/**
	 * Return the {@link #key()}, which is the only name that a release before 0.7.9
	 * knows, and the one that instances with different default zones share.
	 */
	public List<String> keys() {
		return this.zone.equals(this.declaredZone) ? List.of(key()) : List.of(key(), key(this.zone));
	}

	private String key(ZoneId zone) {
		return this.job + " " + this.expression + " " + zone;
	}

	/**
	 * Return the next time at which a run is due, or {@link Instant#MAX}.
	 */
	public Instant next(Instant after) {
		ZonedDateTime next = this.expression.next(after.atZone(this.zone));
		return (next != null) ? next.toInstant() : Instant.MAX;
	}

}
