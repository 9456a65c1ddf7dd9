package io.macula.gossip.leader.election;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.macula.gossip.NodeName;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.job.CallAdmission;
import io.macula.gossip.leader.job.Caller;
import io.macula.gossip.leader.job.Job;
import io.macula.gossip.leader.job.NodeDown;
import io.macula.gossip.leader.job.Triggers;
import io.macula.gossip.leader.task.TaskRun;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application instance on a simulated node. The instance triggers its jobs as Spring
 * does, and {@link CallAdmission} decides whether to run or skip each triggered job.
 */
final class SimulatedInstance {

	/** How long a leader waits for candidates that are up and silent. */
	private static final long MAX_WAIT = 20_000;

	final SimulatedElection.Node node;

	final Map<SimulatedJob, Job> jobs = new LinkedHashMap<>();

	final List<Run> runs = new ArrayList<>();

	/**
	 * The names of the nodes that were reported as down to the {@link LeaderOnly}
	 * listener.
	 */
	final List<NodeName> released = new ArrayList<>();

	final long startedAt;

	/** Whether its recurring jobs throw. */
	boolean failing;

	private final LongSupplier clock;

	private final SimulatedScheduler scheduler;

	private final SimulatedScheduler startUpThread = new SimulatedScheduler(1);

	private final SimulatedScheduler listenerThread = new SimulatedScheduler(1);

	private final Job listener = new Job("release", new Triggers(false, false, false));

	private final CallAdmission rules;

	/** Records each run that is waiting for the others to learn of it. */
	private final Map<TaskRun, Runnable> announced = new LinkedHashMap<>();

	SimulatedInstance(SimulatedElection cluster, List<SimulatedJob> version, int threads) {
		this.node = cluster.join(0);
		this.clock = cluster::millis;
		this.startedAt = now();
		this.scheduler = new SimulatedScheduler(threads);
		this.rules = new CallAdmission((afterStep) -> {
			this.node.afterStep = afterStep;
			return this.node.gate;
		}, (task) -> this.startUpThread.schedule(now(), task), (task) -> this.listenerThread.schedule(now(), task),
				() -> TimeUnit.MILLISECONDS.toNanos(now()), this.node.logger);
		this.node.downListener = this::nodeDown;
		for (SimulatedJob job : version) {
			this.jobs.put(job, job.toJob());
			this.rules.declare(this.jobs.get(job).declaration().orElseThrow());
			if (job.kind() == SimulatedJob.Kind.START_UP) {
				this.startUpThread.schedule(now(), () -> callAtStartUp(job, Caller.Kind.START_UP));
			}
			else {
				new SimulatedTask(job, this.rules.tasks(), this.scheduler, this.clock,
						(run, then) -> run(job, run, then));
			}
		}
	}

	void step() {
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
			this.rules.end(this.listener);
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
		boolean runs = this.rules.begin(this.jobs.get(job), Caller.of(Caller.Kind.APPLICATION, null), false, this,
				this::ignore);
		if (runs) {
			this.rules.end(this.jobs.get(job));
		}
		return runs;
	}

	void exited() {
		this.rules.close();
		// The others cannot tell a crash just before a run from one in its first moment
		this.announced.values().forEach(Runnable::run);
		this.runs.stream().filter((run) -> run.end > now()).forEach((run) -> run.end = now());
	}

	private void callAtStartUp(SimulatedJob job, Caller.Kind kind) {
		if (this.rules.begin(this.jobs.get(job), Caller.of(kind, null), false, this,
				() -> callAtStartUp(job, Caller.Kind.POSTPONED))) {
			Run run = new Run(job, now(), this.node.isLeader());
			this.startUpThread.occupy(now() + job.duration(), () -> {
				run.end = now();
				this.rules.end(this.jobs.get(job));
			});
		}
	}

	private void run(SimulatedJob job, TaskRun task, Runnable then) {
		awaitOthers(job, task, this.node.isLeader(), now(), () -> {
			task.end();
			then.run();
		});
	}

	/**
	 * Keep the thread until the others know of a run, as its first call does.
	 */
	private void awaitOthers(SimulatedJob job, TaskRun task, boolean onLeader, long since, Runnable then) {
		this.announced.remove(task);
		if (!task.propose(job.name()) && now() - since < MAX_WAIT) {
			this.announced.put(task, () -> new Run(job, task.due().toEpochMilli(), onLeader));
			this.scheduler.occupy(now() + 1, () -> awaitOthers(job, task, onLeader, since, then));
		}
		else if (begin(job, task)) {
			callTwice(task, new Run(job, (task.due() != null) ? task.due().toEpochMilli() : since, onLeader), then);
		}
		else {
			then.run();
		}
	}

	/**
	 * Do a job's work in two calls. The second must follow the first.
	 */
	private void callTwice(TaskRun task, Run run, Runnable then) {
		Job job = this.jobs.get(run.job);
		this.scheduler.occupy(run.begin + run.job.duration() / 2, () -> {
			this.rules.end(job);
			boolean begun = begin(run.job, task);
			assertThat(begun || now() - run.begin > 30_000).as("the second call of %s runs", run).isTrue();
			this.scheduler.occupy(begun ? run.begin + run.job.duration() : now(), () -> {
				run.end = now();
				if (begun) {
					this.rules.completed(job, !this.failing);
					this.rules.end(job);
				}
				then.run();
			});
		});
	}

	private boolean begin(SimulatedJob job, TaskRun task) {
		return this.rules.beginInRun(this.jobs.get(job), task, false, () -> this::ignore);
	}

	private long now() {
		return this.clock.getAsLong();
	}

	private void ignore() {
	}

	final class Run {

		final SimulatedInstance instance = SimulatedInstance.this;

		final NodeName node = this.instance.node.name();

		final boolean onLeader;

		final SimulatedJob job;

		/**
		 * The time at which this job execution was scheduled to start.
		 */
		final long due;

		final long begin = now();

		long end = Long.MAX_VALUE;

		Run(SimulatedJob job, long due, boolean onLeader) {
			this.instance.runs.add(this);
			this.onLeader = onLeader;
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
