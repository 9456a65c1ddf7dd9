package io.macula.gossip.compatibility;

import io.macula.gossip.leader.LeaderOnly;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * A cron job that prints the epoch second of each run. The bean exists only if a test
 * sets {@code job.cron}.
 */
@Component
@EnableScheduling
@ConditionalOnProperty("job.cron")
public class CronJob {

	@LeaderOnly
	@Scheduled(cron = "${job.cron}")
	void run() {
		// The scheduler may call this method slightly early. Add 20 ms, so that the
		// printed time is the second for which the call was scheduled.
		System.out.println("Ran at " + (System.currentTimeMillis() + 20) / 1000);
	}

}
