package io.macula.gossip.leader.job;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.macula.gossip.leader.LeaderOnly;
import org.jspecify.annotations.Nullable;

import org.springframework.util.function.SingletonSupplier;

/**
 * Decides for each call of a {@link LeaderOnly} method whether it runs here or is
 * skipped. It remembers the calls that were skipped at start-up, and repeats them as
 * catch-up runs when this instance leads, unless another leader has run the recurring job
 * meanwhile. Thread-safe.
 */
public final class LeaderJobs {

	private final Supplier<JobGate> gate;

	/** Runs a task on a job's scheduler, or behind the other start-up tasks. */
	private final BiConsumer<FirstRun, Runnable> executor;

	/**
	 * The skipped first runs, in the order in which Spring made the calls.
	 */
	private final Map<Job, SkippedCall> owed = new LinkedHashMap<>();

	private final Set<String> startedHere = ConcurrentHashMap.newKeySet();

	private final LongAdder skipped = new LongAdder();

	public LeaderJobs(Function<Runnable, JobGate> gate, BiConsumer<FirstRun, Runnable> executor) {
		this.gate = SingletonSupplier.of(() -> gate.apply(this::catchUp));
		this.executor = executor;
	}

	public void declare(DeclaredJob job) {
		this.gate.get().declare(job);
	}

	long skipped() {
		return this.skipped.sum();
	}

	/**
	 * Return whether a call may proceed. If so, {@link #end} must follow.
	 * @param cron whether it comes from a cron trigger
	 * @param repeat makes the call again
	 */
	public boolean begin(Job job, boolean cron, Object bean, Runnable repeat) {
		JobGate gate = this.gate.get();
		synchronized (job) {
			boolean admitted = job.admit();
			if (admitted && gate.begin(job.name(), cron)) {
				this.startedHere.add(job.name());
				take(job);
				return true;
			}
			this.skipped.increment();
			if (!admitted) {
				return false;
			}
			job.endCatchingUp();
		}
		if (job.firstRun() != null && !isSettled(job)) {
			synchronized (this.owed) {
				this.owed.put(job, new SkippedCall(bean, repeat, new AtomicBoolean()));
			}
			// Leadership may have come meanwhile
			catchUp();
		}
		else if (!cron) {
			gate.dropped(job.name());
		}
		return false;
	}

	public void end(Job job) {
		this.gate.get().end(job.name());
		FirstRun firstRun = job.isCatchingUp() ? job.firstRun() : null;
		if (firstRun != null && firstRun.scheduled()) {
			// Behind the regular calls that became due meanwhile, which are skipped
			this.executor.accept(firstRun, job::endCatchingUp);
		}
		else if (firstRun != null) {
			job.endCatchingUp();
		}
	}

	private boolean isSettled(Job job) {
		return this.startedHere.contains(job.name())
				|| (!job.isStartUpTask() && this.gate.get().wasStartedElsewhere(job.name()));
	}

	/**
	 * Submit the owed runs that this instance may start now.
	 */
	void catchUp() {
		Map<Job, SkippedCall> calls;
		synchronized (this.owed) {
			calls = new LinkedHashMap<>(this.owed);
		}
		boolean startUpTaskWaits = false;
		for (Map.Entry<Job, SkippedCall> call : calls.entrySet()) {
			Job job = call.getKey();
			if (isSettled(job)) {
				take(job);
			}
			else if (!this.gate.get().mayBegin(job.name())) {
				// The predecessor still runs it, and start-up tasks keep their order
				startUpTaskWaits |= job.isStartUpTask();
			}
			else if (!(startUpTaskWaits && job.isStartUpTask())
					&& call.getValue().submitted().compareAndSet(false, true)) {
				this.executor.accept(Objects.requireNonNull(job.firstRun()), () -> catchUp(job));
			}
		}
	}

	private @Nullable SkippedCall take(Job job) {
		synchronized (this.owed) {
			return this.owed.remove(job);
		}
	}

	private void catchUp(Job job) {
		SkippedCall call = take(job);
		synchronized (job) {
			if (call == null || isSettled(job)) {
				return;
			}
			job.beginCatchingUp();
		}
		call.repeat().run();
	}

	/**
	 * A bean is being destroyed, so its runs are no longer owed.
	 */
	void forget(Object bean) {

		synchronized (this.owed) {
			this.owed.values().removeIf((call) -> call.bean() == bean);
		}
	}

	private record SkippedCall(Object bean, Runnable repeat, AtomicBoolean submitted) {
	}

}
