package io.macula.gossip.leader.job;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The calls that a scheduler made before this instance's first election, for methods
 * whose schedule the starter does not know. Each job's calls are repeated once, with
 * their arguments. Thread-safe.
 */
final class SkippedTasks {

	private static final int MAX_CALLS = 1024;

	private final Map<Job, Map<List<?>, Runnable>> calls = new LinkedHashMap<>();

	private final Set<Job> submitted = new HashSet<>();

	private final Map<Job, Set<List<?>>> repeating = new ConcurrentHashMap<>();

	/**
	 * Keep a call, unless an equal one is kept.
	 * @return {@code false} if there are too many
	 */
	synchronized boolean add(Job job, List<?> arguments, Runnable repeat) {
		Map<List<?>, Runnable> kept = this.calls.computeIfAbsent(job, (absent) -> new LinkedHashMap<>());
		if (kept.size() < MAX_CALLS) {
			kept.putIfAbsent(arguments, repeat);
		}
		return kept.containsKey(arguments);
	}

	synchronized List<Job> jobs() {
		return List.copyOf(this.calls.keySet());
	}

	/**
	 * Return whether a job's catch-up run has yet to be submitted, and note that it is.
	 */
	synchronized boolean submit(Job job) {
		return this.calls.containsKey(job) && this.submitted.add(job);
	}

	/**
	 * The lead was lost before a catch-up run began.
	 */
	synchronized void withdraw(Job job) {
		this.submitted.remove(job);
	}

	synchronized Map<List<?>, Runnable> take(Job job) {
		this.submitted.remove(job);
		return Objects.requireNonNullElse(this.calls.remove(job), Map.of());
	}

	synchronized void beginRepeating(Job job) {
		Set<List<?>> pending = ConcurrentHashMap.newKeySet();
		pending.addAll(this.calls.getOrDefault(job, Map.of()).keySet());
		this.repeating.put(job, pending);
	}

	/**
	 * Return whether an equal call is being repeated, or is about to be.
	 */
	boolean isRepeating(Job job, List<?> arguments) {
		Set<List<?>> pending = this.repeating.get(job);
		return pending != null && pending.contains(arguments);
	}

	void repeated(Job job, List<?> arguments) {
		Optional.ofNullable(this.repeating.get(job)).ifPresent((pending) -> pending.remove(arguments));
	}

	void endRepeating(Job job) {
		this.repeating.remove(job);
	}

}
