package io.macula.gossip.sample;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.macula.gossip.NodeName;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * A leader job: every instance schedules the job, and only the leader runs it.
 */
@RestController
@ConditionalOnBooleanProperty("macula.gossip.leader.enabled")
class LeaderJobController {

	private final Leadership leadership;

	private final AtomicLong runs = new AtomicLong();

	LeaderJobController(Leadership leadership) {
		this.leadership = leadership;
	}

	@LeaderOnly
	@Scheduled(fixedRate = 1, timeUnit = TimeUnit.SECONDS)
	void run() {
		this.runs.incrementAndGet();
	}

	@GetMapping("/cluster/job")
	Job job() {
		return new Job(this.leadership.getLeader().map(NodeName::value).orElse(null), this.runs.get());
	}

	record Job(@Nullable String leader, long runs) {

	}

}
