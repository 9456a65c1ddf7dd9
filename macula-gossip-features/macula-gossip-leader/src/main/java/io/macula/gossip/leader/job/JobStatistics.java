package io.macula.gossip.leader.job;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The {@link RunCounters} of all jobs. Those of a lazy bean appear after the meters are
 * bound. Thread-safe.
 */
public final class JobStatistics {

	private final Map<String, RunCounters> jobs = new ConcurrentHashMap<>();

	private final List<Consumer<RunCounters>> observers = new CopyOnWriteArrayList<>();

	public RunCounters of(Job job) {
		RunCounters known = this.jobs.get(job.name());
		if (known != null) {
			return known;
		}
		RunCounters runs = this.jobs.computeIfAbsent(job.name(), RunCounters::new);
		this.observers.forEach((observer) -> observer.accept(runs));
		return runs;
	}

	public void observe(Consumer<RunCounters> observer) {
		this.observers.add(observer);
		this.jobs.values().forEach(observer);
	}

}
