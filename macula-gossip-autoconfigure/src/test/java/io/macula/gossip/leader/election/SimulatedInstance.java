package io.macula.gossip.leader.election;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

import io.macula.gossip.NodeName;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.job.Caller;
import io.macula.gossip.leader.job.Job;
import io.macula.gossip.leader.job.LeaderJobs;
import io.macula.gossip.leader.job.NodeDown;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application instance on a simulated node. The instance triggers its jobs as Spring
 * does, and {@link LeaderJobs} decides whether to run or skip each triggered job.
 */
final class SimulatedInstance {

	final SimulatedElection.Node node;

	final Map<SimulatedJob, Job> jobs = new LinkedHashMap<>();

	final List<Run> runs = new ArrayList<>();

	/**
	 * The names of the nodes that were reported as down to the {@link LeaderOnly}
	 * listener.
	 */
	final List<NodeName> released = new ArrayList<>();

	final long startedAt;

	private final LongSupplier clock;

	private final SimulatedScheduler scheduler;

	private final SimulatedScheduler startUpThread = new SimulatedScheduler(1);

	private final SimulatedScheduler listenerThread = new SimulatedScheduler(1);

	private final Job listener = new Job("release", null, null, null);

	private final LeaderJobs rules;

	SimulatedInstance(SimulatedElection cluster, List<SimulatedJob> version, int threads) {
		this.node = cluster.join(0);
		this.clock = cluster::millis;
		this.startedAt = now();
		this.scheduler = new SimulatedScheduler(threads);
		this.rules = new LeaderJobs((catchUp) -> {
			this.node.whileLeading = catchUp;
			return this.node.gate;
		}, (firstRun, task) -> (firstRun.scheduled() ? this.scheduler : this.startUpThread).schedule(now(), task),
				(task) -> this.listenerThread.schedule(now(), task), this.node.logger);
		this.node.downListener = this::nodeDown;
		for (SimulatedJob job : version) {
			this.jobs.put(job, job.toJob());
			this.rules.declare(job.declaration());
			schedule(job, (job.kind() != SimulatedJob.Kind.CRON) ? now() : job.dueAt(now()) + job.period());
		}
	}

	void step() {
		if (!this.node.jobs.running().isEmpty() && !this.node.isLeader()) {
			this.runs.forEach((run) -> run.outlastedTerm |= run.end > now());
		}
		if (!this.node.isPaused() && !this.node.loop.isLeadInDoubt()) {
			this.scheduler.step(now(), this.node.active);
			this.startUpThread.step(now(), true);
			this.listenerThread.step(now(), true);
		}
	}

	void nodeDown(NodeName name) {
		Runnable run = () -> {
			assertThat(this.node.isLeader() && !this.node.isLinked(name))
				.as("node %s runs the node-down listener, so it must be the leader and have no link to %s", this.node,
						name)
				.isTrue();
			this.released.add(name);
			this.rules.end(this.listener, Caller.CLUSTER);
		};
		if (this.rules.begin(this.listener,
				new NodeDown(name, () -> this.node.isLinked(name),
						(this.node.isGone(name) && !this.node.hasLeft(name)) ? this.node.gate.checkReach() : null),
				true, run)) {
			run.run();
		}
	}

	/**
	 * Occupy a scheduler thread with a job that is not {@link LeaderOnly}.
	 */
	void keepBusy(long millis) {
		this.scheduler.schedule(now(), () -> this.scheduler.occupy(now() + millis, this::ignore));
	}

	/**
	 * Call a job's method from application code instead of from the scheduler, and return
	 * whether the method ran.
	 */
	boolean callDirectly(SimulatedJob job) {
		boolean runs = this.rules.begin(this.jobs.get(job), Caller.APPLICATION, this, this::ignore);
		if (runs) {
			this.rules.end(this.jobs.get(job), Caller.APPLICATION);
		}
		return runs;
	}

	void exited() {
		this.rules.close();
		this.runs.stream().filter((run) -> run.end > now()).forEach((run) -> {
			run.end = now();
			run.interrupted = true;
		});
	}

	private void schedule(SimulatedJob job, long due) {
		threadsOf(job).schedule(due, () -> call(job, due, () -> schedule(job, switch (job.kind()) {
			case CRON -> job.dueAt(now()) + job.period();
			case FIXED_RATE -> due + job.period();
			case FIXED_DELAY -> now() + job.period();
			case START_UP -> Long.MAX_VALUE;
		})));
	}

	private void call(SimulatedJob job, long due, Runnable then) {
		Caller caller = (job.kind() != SimulatedJob.Kind.START_UP) ? Caller.TRIGGER : Caller.CATCH_UP;
		if (!this.rules.begin(this.jobs.get(job), caller, this, () -> call(job, due, this::ignore))) {
			then.run();
			return;
		}
		Run run = new Run(job, due);
		this.runs.add(run);
		threadsOf(job).occupy(now() + job.duration(), () -> {
			run.end = now();
			this.rules.end(this.jobs.get(job), caller);
			then.run();
		});
	}

	private SimulatedScheduler threadsOf(SimulatedJob job) {
		return (job.kind() != SimulatedJob.Kind.START_UP) ? this.scheduler : this.startUpThread;
	}

	private long now() {
		return this.clock.getAsLong();
	}

	private void ignore() {
	}

	final class Run {

		final SimulatedInstance instance = SimulatedInstance.this;

		final NodeName node = this.instance.node.name();

		final boolean onLeader = this.instance.node.isLeader();

		final SimulatedJob job;

		/**
		 * The time at which this job execution was scheduled to start.
		 */
		final long due;

		final long begin = now();

		long end = Long.MAX_VALUE;

		boolean outlastedTerm;

		boolean interrupted;

		Run(SimulatedJob job, long due) {
			this.job = job;
			this.due = due;
		}

		@Override
		public String toString() {
			return "%s on %s, due at %d, from %d to %d".formatted(this.job.name(), this.node, this.due, this.begin,
					this.end);
		}

	}

}
