package io.macula.gossip.leader;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The jobs that this instance is running, and those that another leader has started since
 * it joined. It outlives an {@link Election}, which ends when the node's name changes.
 * Not thread-safe.
 */
final class JobState {

	private final Map<String, Integer> running = new HashMap<>();

	private final Set<String> startedElsewhere = new HashSet<>();

	void begin(String job) {
		this.running.merge(job, 1, Integer::sum);
	}

	void end(String job) {
		this.running.computeIfPresent(job, (name, calls) -> (calls > 1) ? calls - 1 : null);
	}

	Set<String> running() {
		return this.running.keySet();
	}

	void startedElsewhere(Collection<String> jobs) {
		if (this.startedElsewhere.size() < JobReport.MAX_JOBS) {
			this.startedElsewhere.addAll(jobs);
		}
	}

	boolean wasStartedElsewhere(String job) {
		return this.startedElsewhere.contains(job);
	}

}
