package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.macula.gossip.leader.report.JobState;
import org.apache.commons.logging.Log;

/**
 * Logs the first call of each job that was skipped while there was no leader, and will
 * not be repeated. Any start or handover can do that to a frequent job, so the message
 * waits to see whether the job runs after all. Used under the election's lock.
 */
final class LostCalls {

	private static final Duration DELAY = Duration.ofSeconds(10);

	private final JobState jobs;

	private final Log logger;

	private final Set<String> startedHere = new HashSet<>();

	private final Set<String> lost = new HashSet<>();

	private final Map<String, Long> unreported = new TreeMap<>();

	/** The unreported jobs whose skipped calls a leader would all have got too. */
	private final Set<String> shared = new HashSet<>();

	LostCalls(JobState jobs, Log logger) {
		this.jobs = jobs;
		this.logger = logger;
	}

	void add(String job, boolean shared, long now) {
		if (this.lost.add(job)) {
			this.unreported.put(job, now);
			this.shared.add(job);
		}
		if (!shared) {
			this.shared.remove(job);
		}
	}

	/**
	 * There was a leader, although this instance did not know it yet.
	 */
	void forgetShared() {
		this.lost.removeAll(this.shared);
		this.unreported.keySet().removeAll(this.shared);
		this.shared.clear();
	}

	void started(String job) {
		this.startedHere.add(job);
	}

	void reportDue(long now) {
		Map.copyOf(this.unreported).forEach((job, since) -> {
			if (now - since >= DELAY.toNanos()) {
				report(job);
			}
		});
	}

	void reportAll() {
		List.copyOf(this.unreported.keySet()).forEach(this::report);
	}

	private void report(String job) {
		this.unreported.remove(job);
		this.shared.remove(job);
		String message = "A call of %s was skipped while this instance knew of no leader, and will not be repeated. "
			.formatted(job);
		if (this.jobs.declared().containsKey(job) || this.startedHere.contains(job)
				|| this.jobs.wasStartedElsewhere(job)) {
			this.logger.info(message
					+ "If each run matters, use @Scheduled or a SchedulingConfigurer, whose skipped runs start late.");
		}
		else {
			this.logger.warn(message
					+ "Declare a job with @Scheduled or a SchedulingConfigurer, whose skipped runs start late. Start other work from a LeadershipGrantedEvent.");
		}
	}

}
