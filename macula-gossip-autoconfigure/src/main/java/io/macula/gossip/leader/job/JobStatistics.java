package io.macula.gossip.leader.job;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The {@link JobRuns} of all jobs. Those of a lazy bean appear after the meters are
 * bound. Thread-safe.
 */
final class JobStatistics {

	private final Map<String, JobRuns> jobs = new ConcurrentHashMap<>();

	private final List<Consumer<JobRuns>> observers = new CopyOnWriteArrayList<>();

	JobRuns of(Job job) {
		JobRuns known = this.jobs.get(job.name());
		if (known != null) {
			return known;
		}
		JobRuns runs = this.jobs.computeIfAbsent(job.name(), JobRuns::new);
		this.observers.forEach((observer) -> observer.accept(runs));
		return runs;
	}

	void observe(Consumer<JobRuns> observer) {
		this.observers.add(observer);
		this.jobs.values().forEach(observer);
	}

}
