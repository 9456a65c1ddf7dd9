package io.macula.gossip.leader.job;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import io.macula.gossip.leader.gate.JobGate;
import org.jspecify.annotations.Nullable;

/**
 * Postpones the calls that Spring makes at each start, such as those of runners. They are
 * made in their order when this instance comes to lead, once. Thread-safe.
 */
final class StartUpCalls {

	private final Supplier<JobGate> gate;

	private final Executor executor;

	/** The first skipped call of each job, in Spring's order. Guarded by itself. */
	private final Map<Job, Postponed> postponed = new LinkedHashMap<>();

	/** The jobs that were postponed, and have not ended since. */
	private final Set<Job> unfinished = ConcurrentHashMap.newKeySet();

	private final Set<String> started = ConcurrentHashMap.newKeySet();

	/**
	 * Create an instance.
	 * @param executor makes one call at a time
	 */
	StartUpCalls(Supplier<JobGate> gate, Executor executor) {
		this.gate = gate;
		this.executor = executor;
	}

	/**
	 * Keep a skipped call, unless its job is no start-up task or has run here.
	 * @param call makes it again
	 * @return whether it is kept
	 */
	boolean postpone(Job job, Object bean, Runnable call) {
		if (!job.triggers().startUpCall() || hasStarted(job)) {
			return false;
		}
		this.unfinished.add(job);
		synchronized (this.postponed) {
			this.postponed.put(job, new Postponed(bean, call, new AtomicBoolean()));
		}
		// The lead may have come meanwhile
		step();
		return true;
	}

	private boolean hasStarted(Job job) {
		return this.started.contains(job.name());
	}

	/**
	 * A job has begun here, whoever has called it.
	 */
	void begun(Job job) {
		if (job.triggers().startUpCall()) {
			this.started.add(job.name());
			take(job);
		}
	}

	void ended(Job job) {
		this.unfinished.remove(job);
	}

	/**
	 * Return whether a job is about to be called.
	 */
	boolean awaits(String job) {
		return !this.started.contains(job) && this.unfinished.stream().anyMatch((each) -> each.name().equals(job));
	}

	/**
	 * Return whether this instance is running a postponed call, or is about to.
	 */
	boolean areOwed() {
		return !this.unfinished.isEmpty()
				&& (this.gate.get().leadsOrMayLeadSoon() || this.unfinished.stream().anyMatch(this::hasStarted));
	}

	/**
	 * Submit the calls that this instance may make now.
	 */
	void step() {
		Map<Job, Postponed> calls;
		synchronized (this.postponed) {
			calls = new LinkedHashMap<>(this.postponed);
		}
		for (Map.Entry<Job, Postponed> call : calls.entrySet()) {
			Job job = call.getKey();
			if (!this.gate.get().mayBegin(job.name())) {
				// The predecessor may still run it, and the tasks keep their order
				return;
			}
			if (call.getValue().submitted().compareAndSet(false, true)) {
				this.executor.execute(() -> make(job));
			}
		}
	}

	private void make(Job job) {
		Postponed call = take(job);
		if (call == null) {
			return;
		}
		boolean needed = !hasStarted(job);
		if (needed) {
			call.call().run();
		}
		// An outer advice may have failed or skipped the call
		if (!needed || !(hasStarted(job) || isPostponed(job) || job.isAsync())) {
			this.unfinished.remove(job);
		}
	}

	/**
	 * Drop the calls that have not begun, and return the names of their jobs.
	 */
	List<String> dropAll() {
		synchronized (this.postponed) {
			List<String> names = this.postponed.keySet().stream().map(Job::name).toList();
			this.unfinished.removeAll(this.postponed.keySet());
			this.postponed.clear();
			return names;
		}
	}

	private @Nullable Postponed take(Job job) {
		synchronized (this.postponed) {
			return this.postponed.remove(job);
		}
	}

	private boolean isPostponed(Job job) {
		synchronized (this.postponed) {
			return this.postponed.containsKey(job);
		}
	}

	/**
	 * A bean is being destroyed, so its calls are no longer owed.
	 */
	void forget(Object bean) {
		synchronized (this.postponed) {
			this.postponed.forEach((job, call) -> {
				if (call.bean() == bean) {
					this.unfinished.remove(job);
				}
			});
			this.postponed.values().removeIf((call) -> call.bean() == bean);
		}
	}

	private record Postponed(Object bean, Runnable call, AtomicBoolean submitted) {
	}

}
