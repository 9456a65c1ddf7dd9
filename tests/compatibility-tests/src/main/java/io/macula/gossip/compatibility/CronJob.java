package io.macula.gossip.compatibility;

import java.time.Duration;
import java.util.TimeZone;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.stereotype.Component;

/**
 * A cron job that prints the epoch second of each run. The bean exists only if a test
 * sets {@code job.cron}.
 */
@Component
@EnableScheduling
@ConditionalOnProperty("job.cron")
public class CronJob {

	/**
	 * Keep the scheduler's only thread busy until this instance leads, so that a cron
	 * call is late.
	 */
	@Bean
	@ConditionalOnProperty("job.late")
	static SchedulingConfigurer busyScheduler(Leadership leadership) {
		return (registrar) -> registrar.addOneTimeTask(() -> {
			while (!leadership.isLeader() && !Thread.currentThread().isInterrupted()) {
				LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
			}
		}, Duration.ZERO);
	}

	/**
	 * Set the default zone after the job's bean is created, and before the scheduler is.
	 */
	@Bean
	@ConditionalOnProperty("job.zone")
	static TimeZone defaultZone(CronJob job, @Value("${job.zone}") String zone) {
		TimeZone.setDefault(TimeZone.getTimeZone(zone));
		return TimeZone.getDefault();
	}

	@LeaderOnly
	@Scheduled(cron = "${job.cron}")
	void run() {
		// The scheduler may call this method slightly early. Add 20 ms, so that the
		// printed time is the second for which the call was scheduled.
		System.out.println("Ran at " + (System.currentTimeMillis() + 20) / 1000);
		// A late run can start just before a second. It then lasts into that second.
		LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(25));
	}

}
