package io.macula.gossip.leader.job;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.leader.LeaderOnly;
import org.apache.commons.logging.Log;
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
	 * The first call of each job that was skipped here, in the order of Spring's calls.
	 * This instance may have to catch up on them when it leads.
	 */
	private final Map<Job, SkippedCall> owed = new LinkedHashMap<>();

	private final SkippedTasks tasks = new SkippedTasks();

	private final ReachChecks reachChecks = new ReachChecks();

	/** The start-up tasks that were skipped here, and have not ended since. */
	private final Set<Job> unfinished = ConcurrentHashMap.newKeySet();

	private final Set<String> startedHere = ConcurrentHashMap.newKeySet();

	private final LongAdder skipped = new LongAdder();

	private final Set<String> logged = ConcurrentHashMap.newKeySet();

	/** One queue for each asynchronous listener, and one for all others. */
	private final Map<String, NodeDownCalls> nodeDowns = new ConcurrentHashMap<>();

	private final Executor listeners;

	private final Log logger;

	public LeaderJobs(Function<Runnable, JobGate> gate, BiConsumer<FirstRun, Runnable> executor, Executor listeners,
			Log logger) {
		this.gate = SingletonSupplier.of(() -> gate.apply(this::catchUp));
		this.executor = executor;
		this.logger = logger;
		this.listeners = listeners;
	}

	public void declare(DeclaredJob job) {
		this.gate.get().declare(job);
	}

	public void declareOther(String method) {
		this.gate.get().declareOther(method);
	}

	void findGate() {
		this.gate.get();
	}

	void awaitLostLeader() {
		this.gate.get().awaitLostLeader();
	}

	NodeDown unlessCutOff(Job job, NodeDownEvent event) {
		return this.reachChecks.departure(this.gate.get(), job, event);
	}

	boolean isNodeOff() {
		return this.gate.get().isNodeOff();
	}

	boolean isElectedIn(String cluster) {
		return this.gate.get().isElectedIn(cluster);
	}

	/**
	 * Count a call for a {@code STOPPED} event or an untrusted node, which no instance
	 * has to make.
	 */
	void skipForNoLoss(Job job) {
		this.skipped.increment();
		debug("Skipped %s, because its event reports that this node has stopped, or is about an untrusted node", job);
	}

	long skipped() {
		return this.skipped.sum();
	}

	/**
	 * Return whether a call may proceed. If so, {@link #end} must follow.
	 * @param repeat makes the call again
	 */
	public boolean begin(Job job, Caller caller, Object bean, Runnable repeat) {
		boolean cron = job.isCronRun(caller);
		JobGate gate = this.gate.get();
		synchronized (job) {
			boolean admitted = caller.isDirect() || job.admit();
			if (admitted && gate.begin(job.name(), cron)) {
				this.startedHere.add(job.name());
				take(job);
				return true;
			}
			this.skipped.increment();
			if (!admitted) {
				debug("Skipped %s, because its catch-up run is in progress", job);
				if (caller == Caller.NESTED && this.logged.add(job.name())) {
					this.logger.warn(
							"Skipped a call of %s from a job, because its catch-up run is in progress. Move the shared work to a method without @LeaderOnly."
								.formatted(job.name()));
				}
				return false;
			}
			if (!caller.isDirect()) {
				job.endCatchingUp();
			}
		}
		boolean owed = job.firstRun() != null && !isSettled(job);
		if (!owed || !job.isStartUpTask()) {
			reportSkipped(job, caller);
		}
		if (owed) {
			if (job.isStartUpTask()) {
				this.unfinished.add(job);
			}
			synchronized (this.owed) {
				this.owed.put(job, new SkippedCall(bean, repeat, new AtomicBoolean()));
			}
			// Leadership may have come meanwhile
			catchUp();
		}
		else if (!cron) {
			gate.dropped(job.name(), caller == Caller.CLUSTER);
		}
		return false;
	}

	/**
	 * Return whether a call is skipped because it belongs to a scheduler's task that gets
	 * a catch-up run, or is having it.
	 * @param task tells whether it does belong to a task
	 */
	public boolean skipsTask(Job job, BooleanSupplier task, List<?> arguments, Runnable repeat) {
		JobGate gate = this.gate.get();
		boolean skips = this.tasks.isRepeating(job, arguments) ? task.getAsBoolean()
				: gate.isStarting() && !gate.mayBegin(job.name()) && !isSettled(job) && task.getAsBoolean()
						&& this.tasks.add(job, arguments, repeat);
		if (skips) {
			this.skipped.increment();
			catchUp();
		}
		return skips;
	}

	private void repeatTasks(Job job) {
		this.tasks.beginRepeating(job);
		try {
			if (!this.gate.get().mayBegin(job.name())) {
				this.tasks.withdraw(job);
			}
			else if (!isSettled(job)) {
				this.tasks.take(job).forEach((arguments, repeat) -> {
					repeat.run();
					this.tasks.repeated(job, arguments);
				});
			}
		}
		finally {
			this.tasks.endRepeating(job);
		}
	}

	/**
	 * Return whether this instance is running a skipped start-up task, or is about to.
	 */
	boolean owesStartUpTasks() {
		return !this.unfinished.isEmpty()
				&& (this.gate.get().leadsOrMayLeadSoon() || this.unfinished.stream().anyMatch(Job::isCatchingUp));
	}

	/**
	 * Only the application knows whether every instance makes such a call.
	 */
	private void reportSkipped(Job job, Caller caller) {
		if (caller == Caller.TRIGGER || caller == Caller.CATCH_UP) {
			return;
		}
		if (this.gate.get().runsElsewhere(job.name())) {
			informOnce(job, "a previous leader is still running that method. The call is not repeated.");
		}
		else {
			informOnce(job,
					"this instance is not the leader. That is normal if every instance makes this call. A call that only this instance makes runs nowhere.");
		}
	}

	private void informOnce(Job job, String reason) {
		if (this.logged.add(job.name() + reason)) {
			this.logger.info("Skipped a call of %s, because %s".formatted(job.name(), reason));
		}
	}

	/**
	 * Return whether a listener's call for a node that is down may proceed. If not, it is
	 * held in case this instance comes to lead.
	 * @param ordered whether it follows the held calls; those that a listener makes
	 * itself can be too many to queue
	 * @param later makes the call without asking again, and then calls {@link #end}
	 */
	public boolean begin(Job job, NodeDown down, boolean ordered, Runnable later) {
		ListenerMethod listener = job.listener();
		NodeDownCalls queue = this.nodeDowns.computeIfAbsent((listener != null && listener.async()) ? job.name() : "",
				(key) -> new NodeDownCalls(this.gate, this.listeners, this.logger));
		if (down.isCertain() && (!ordered || queue.isIdle()) && this.gate.get().begin(job.name(), false)) {
			return true;
		}
		this.skipped.increment();
		debug("Holding a call of %s until it is known who leads", job);
		queue.hold(job.name(), down, later);
		return false;
	}

	private void debug(String message, Job job) {
		if (this.logger.isDebugEnabled()) {
			this.logger.debug(message.formatted(job.name()));
		}
	}

	public void end(Job job, Caller caller) {
		this.gate.get().end(job.name());
		this.unfinished.remove(job);
		FirstRun firstRun = (!caller.isDirect() && job.isCatchingUp()) ? job.firstRun() : null;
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
		this.nodeDowns.values().forEach(NodeDownCalls::deliverSoon);
		for (Job job : this.tasks.jobs()) {
			if (isSettled(job)) {
				this.tasks.take(job);
			}
			else if (this.gate.get().mayBegin(job.name()) && this.tasks.submit(job)) {
				this.executor.accept(new FirstRun(true, "", true), () -> repeatTasks(job));
			}
		}
		Map<Job, SkippedCall> calls;
		synchronized (this.owed) {
			calls = new LinkedHashMap<>(this.owed);
		}
		boolean startUpTaskWaits = false;
		for (Map.Entry<Job, SkippedCall> call : calls.entrySet()) {
			Job job = call.getKey();
			if (isSettled(job)) {
				if (take(job) != null) {
					this.unfinished.remove(job);
				}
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
			if (call == null) {
				return;
			}
			if (isSettled(job)) {
				this.unfinished.remove(job);
				return;
			}
			job.beginCatchingUp();
		}
		call.repeat().run();
		if (!job.isCatchingUp() && !isOwed(job) && !job.isAsync()) {
			// An outer advice has failed or skipped the call
			this.unfinished.remove(job);
		}
	}

	private boolean isOwed(Job job) {
		synchronized (this.owed) {
			return this.owed.containsKey(job);
		}
	}

	/**
	 * A bean is being destroyed, so its runs are no longer owed.
	 */
	void forget(Object bean) {
		synchronized (this.owed) {
			this.owed.forEach((job, call) -> {
				if (call.bean() == bean) {
					this.unfinished.remove(job);
				}
			});
			this.owed.values().removeIf((call) -> call.bean() == bean);
		}
	}

	public void close() {
		this.nodeDowns.values().forEach(NodeDownCalls::close);
	}

	private record SkippedCall(Object bean, Runnable repeat, AtomicBoolean submitted) {
	}

}
