package io.macula.gossip.compatibility;

import io.macula.gossip.leader.LeaderOnly;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Prints the second of each run. It is a bean only where a test asks for it.
 */
@Component
@EnableScheduling
@ConditionalOnProperty("job.cron")
public class CronJob {

	@LeaderOnly
	@Scheduled(cron = "${job.cron}")
	void run() {
		// A scheduler may call slightly early
		System.out.println("Ran at " + (System.currentTimeMillis() + 20) / 1000);
	}

}
