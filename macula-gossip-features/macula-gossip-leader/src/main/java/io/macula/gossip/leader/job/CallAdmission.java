package io.macula.gossip.leader.job;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.gate.DeclaredJob;
import io.macula.gossip.leader.gate.JobGate;
import io.macula.gossip.leader.task.TaskRun;
import io.macula.gossip.leader.task.TrackedTasks;
import org.apache.commons.logging.Log;

import org.springframework.util.function.SingletonSupplier;

/**
 * Decides for each call of a {@link LeaderOnly} method whether it runs here:
 * <ul>
 * <li>A call from a scheduler's task runs if its {@link TaskRun} does.</li>
 * <li>A call for a node that is down may be held in {@link NodeDownCalls}.</li>
 * <li>Any other call runs if this instance leads. If not, a start-up task is postponed in
 * {@link StartUpCalls}, and the rest is never repeated.</li>
 * </ul>
 * It has no thread or clock of its own. Thread-safe.
 */
public final class CallAdmission {

	private final Supplier<JobGate> gate;

	private final TrackedTasks tasks;

	private final StartUpCalls startUpCalls;

	private final ReachChecks reachChecks = new ReachChecks();

	private final LongAdder skipped = new LongAdder();

	private final Set<String> logged = ConcurrentHashMap.newKeySet();

	/** One queue for each asynchronous listener, and one for all others. */
	private final Map<String, NodeDownCalls> nodeDowns = new ConcurrentHashMap<>();

	private final Executor listeners;

	private final Log logger;

	/**
	 * Create an instance.
	 * @param gate returns the gate, given what runs after each step of the election
	 * @param startUp makes the postponed start-up calls, one at a time
	 * @param listeners makes the held calls for nodes that are down
	 * @param clock returns the time in nanoseconds
	 */
	public CallAdmission(Function<Runnable, JobGate> gate, Executor startUp, Executor listeners, LongSupplier clock,
			Log logger) {
		this.gate = SingletonSupplier.of(() -> gate.apply(this::step));
		this.startUpCalls = new StartUpCalls(this.gate, startUp);
		this.tasks = new TrackedTasks(this.gate, this.startUpCalls::awaits, clock);
		this.logger = logger;
		this.listeners = listeners;
	}

	public TrackedTasks tasks() {
		return this.tasks;
	}

	public void declare(DeclaredJob job) {
		this.gate.get().declare(job);
	}

	public void declareOther(String method) {
		this.gate.get().declareOther(method);
	}

	public void findGate() {
		this.gate.get();
	}

	void awaitLostLeader() {
		this.gate.get().awaitLostLeader();
	}

	/**
	 * Describe the departure of a silent node, which is certain only once this instance
	 * is known not to be cut off.
	 */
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

	public long skipped() {
		return this.skipped.sum();
	}

	/**
	 * Return whether a call in the run of a task may proceed. If so, {@link #end} must
	 * follow.
	 * @param mayWait whether this thread may wait for the other candidates
	 * @param hold makes a shutdown wait for the whole run, and returns the action that
	 * ends the wait
	 */
	public boolean beginInRun(Job job, TaskRun run, boolean mayWait, Supplier<Runnable> hold) {
		if (mayWait) {
			run.awaitFirstElection();
		}
		if (run.begin(job.name(), mayWait, hold)) {
			this.startUpCalls.begun(job);
			return true;
		}
		this.skipped.increment();
		if (run.hasExpired()) {
			informOnce(job, "its task has run for over 30 s without a link to the leader. The call is not repeated.");
		}
		return false;
	}

	/**
	 * Return whether a call outside a task may proceed. If so, {@link #end} must follow.
	 * @param mayWait whether this thread may wait for the first election
	 * @param repeat makes the call again
	 */
	public boolean begin(Job job, Caller caller, boolean mayWait, Object bean, Runnable repeat) {
		JobGate gate = this.gate.get();
		if (caller.kind() == Caller.Kind.SCHEDULER && mayWait) {
			gate.awaitFirstElection();
		}
		if (gate.begin(job.name())) {
			if (caller.isLate()) {
				this.tasks.coverWith(job.name());
			}
			this.startUpCalls.begun(job);
			return true;
		}
		this.skipped.increment();
		if (!this.startUpCalls.postpone(job, bean, repeat)) {
			reportSkipped(job);
			gate.dropped(job.name(), caller.kind() == Caller.Kind.CLUSTER);
		}
		return false;
	}

	/**
	 * Return whether this instance is running a skipped start-up task, or is about to.
	 */
	boolean owesStartUpTasks() {
		return this.startUpCalls.areOwed();
	}

	/**
	 * Log a skipped call at level INFO, because only the application knows whether every
	 * instance makes it.
	 */
	private void reportSkipped(Job job) {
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
	 * @param ordered whether it must queue behind the held calls; the calls that a
	 * listener's own code makes need not, because they can be too many
	 * @param later makes the call without asking again, and then calls {@link #end}
	 */
	public boolean begin(Job job, NodeDown down, boolean ordered, Runnable later) {
		ListenerMethod listener = job.listener();
		NodeDownCalls queue = this.nodeDowns.computeIfAbsent((listener != null && listener.async()) ? job.name() : "",
				(key) -> new NodeDownCalls(this.gate, this.listeners, this.logger));
		if (down.isCertain() && (!ordered || queue.isIdle()) && this.gate.get().begin(job.name())) {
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

	/**
	 * A call has returned or thrown.
	 */
	public void completed(Job job, boolean success) {
		this.gate.get().completed(job.name(), success);
	}

	/**
	 * A postponed start-up task has failed. As in Spring Boot, the later ones do not run.
	 */
	void startUpFailed(Job job) {
		List<String> later = this.startUpCalls.dropAll();
		if (!later.isEmpty()) {
			this.logger.error("Not running the @LeaderOnly start-up tasks %s, because %s has failed before them"
				.formatted(later, job.name()));
		}
	}

	public void end(Job job) {
		this.gate.get().end(job.name());
		this.startUpCalls.ended(job);
	}

	/**
	 * Start the held calls, postponed start-up tasks and late runs that this instance may
	 * start. Called after each step of the election.
	 */
	public void step() {
		this.nodeDowns.values().forEach(NodeDownCalls::deliverSoon);
		this.startUpCalls.step();
		this.tasks.step();
	}

	/**
	 * A bean is being destroyed, so its postponed calls are dropped.
	 */
	public void forget(Object bean) {
		this.startUpCalls.forget(bean);
	}

	public void close() {
		this.nodeDowns.values().forEach(NodeDownCalls::close);
		this.tasks.close();
	}

}
