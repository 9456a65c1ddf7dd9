package io.macula.gossip.leader.election;

import java.util.function.BooleanSupplier;

import io.macula.gossip.leader.gate.DeclaredJob;
import io.macula.gossip.leader.gate.MissedRuns;
import io.macula.gossip.leader.gate.TaskLedger;
import io.macula.gossip.leader.gate.TaskName;
import io.macula.gossip.leader.report.TaskTimes;
import org.jspecify.annotations.Nullable;

/**
 * The {@link TaskLedger} of an elected leadership. It announces each scheduled run to the
 * other candidates before the run starts, so that a successor does not repeat it. It uses
 * the election's lock. Thread-safe.
 */
final class ElectionTaskLedger implements TaskLedger {

	/**
	 * How many timeouts of a call a leader waits for candidates that are up and silent.
	 */
	private static final int MAX_WAITS = 4;

	private final ElectionJobGate.Runner runner;

	private final Candidate candidate;

	private final TaskTimes times;

	/** The bean's answer, which a test may have stubbed. */
	private final BooleanSupplier leader;

	ElectionTaskLedger(ElectionJobGate.Runner runner, Candidate candidate, BooleanSupplier leader) {
		this.runner = runner;
		this.candidate = candidate;
		this.times = candidate.jobs().taskTimes();
		this.leader = leader;
	}

	@Override
	public @Nullable Start beginTriggered(TaskName name, String job, long due) {
		Announcement announcement;
		synchronized (this.runner) {
			this.runner.awaitPauseCheck();
			TaskTimes.Task task = this.times.of(name);
			// No successor starts the other tasks of this name
			boolean continues = task.hasStarted(due);
			if (due <= task.takenUntil()) {
				this.candidate.skippedRepetition(job);
				return null;
			}
			if (!this.candidate.begin(job, continues || this.leader.getAsBoolean())) {
				return null;
			}
			this.runner.jobBegun(job);
			this.candidate.reportIf(this.candidate.jobs().reportRun(job, due) && continues);
			announcement = new Announcement(task, job, due, continues ? null : this.candidate.election());
		}
		this.runner.sendClaims();
		return announcement;
	}

	@Override
	public boolean beginPeriodic(TaskName task, String job) {
		synchronized (this.runner) {
			this.runner.awaitPauseCheck();
			if (!this.candidate.begin(job, this.leader.getAsBoolean())) {
				return false;
			}
			this.runner.jobBegun(job);
			Election election = this.candidate.election();
			if (election != null) {
				election.jobStarted(periodicName(task, job));
			}
		}
		this.runner.sendClaims();
		return true;
	}

	/**
	 * With the job, because the lambdas of one class have the same description.
	 */
	private static String periodicName(TaskName task, String job) {
		return task.value() + " " + job;
	}

	@Override
	public boolean isOwed(TaskName task, long due) {
		synchronized (this.runner) {
			return this.times.of(task).isOwed(due);
		}
	}

	@Override
	public boolean wasStartedElsewhere(TaskName task, String job) {
		synchronized (this.runner) {
			return this.candidate.jobs().wasStartedElsewhere(periodicName(task, job));
		}
	}

	@Override
	public boolean isStartUpTask(String job) {
		synchronized (this.runner) {
			DeclaredJob declared = this.candidate.jobs().declared().get(job);
			return declared != null && declared.startUpTask();
		}
	}

	@Override
	public long accountedUntil(TaskName task) {
		synchronized (this.runner) {
			return this.times.of(task).accountedUntil();
		}
	}

	@Override
	public void accountFor(TaskName task, long due) {
		synchronized (this.runner) {
			this.candidate.reportIf(this.times.of(task).accountFor(due, this.candidate.term()));
		}
	}

	@Override
	public void runStarted(TaskName task, long due, boolean late) {
		synchronized (this.runner) {
			this.candidate.reportIf(this.times.of(task).runStarted(due, late));
		}
	}

	@Override
	public void ranWithoutCall(TaskName task, long due) {
		synchronized (this.runner) {
			if (this.leader.getAsBoolean()) {
				// The others learn of it with the next claim
				this.times.of(task).accountFor(due, this.candidate.term());
			}
		}
	}

	@Override
	public @Nullable LastStart lastStartHere(TaskName task) {
		synchronized (this.runner) {
			return this.times.of(task).lastStart();
		}
	}

	@Override
	public void declare(TaskName task, boolean present) {
		synchronized (this.runner) {
			this.candidate.reportIf(this.candidate.jobs().declareTask(task.value(), present));
		}
	}

	@Override
	public void missed(MissedRuns runs) {
		synchronized (this.runner) {
			this.candidate.missed(runs);
		}
	}

	/**
	 * Tells the other candidates of a run. It may start once half of them know of it, as
	 * a leader needs to stay, or the rest are down and this instance still leads. Created
	 * under the lock.
	 */
	private final class Announcement implements Start {

		private final TaskTimes.Task task;

		private final String job;

		private final long due;

		private final long accountedBefore;

		private final boolean sameTerm;

		/** {@code null} if there is nobody to tell. */
		private final @Nullable Election election;

		private final long version;

		private final long candidates;

		Announcement(TaskTimes.Task task, String job, long due, @Nullable Election election) {
			long term = ElectionTaskLedger.this.candidate.term();
			this.task = task;
			this.job = job;
			this.due = due;
			this.accountedBefore = task.accountedUntil();
			this.sameTerm = task.wasAccountedForIn(term);
			this.election = election;
			task.accountFor(due, term);
			task.announcing(due);
			if (election != null) {
				election.renew();
			}
			this.version = (election != null) ? election.claim().version() : 0;
			this.candidates = (election != null) ? election.reach() : 1;
		}

		@Override
		public long accountedBefore() {
			return this.accountedBefore;
		}

		@Override
		public boolean isSameTerm() {
			return this.sameTerm;
		}

		@Override
		public boolean isDecided() {
			synchronized (ElectionTaskLedger.this.runner) {
				Election election = this.election;
				return election == null || isKnownToHalf(election)
						|| election != ElectionTaskLedger.this.candidate.election()
						|| election.peers().stream().allMatch((peer) -> election.hasConfirmed(peer, this.version));
			}
		}

		private boolean isKnownToHalf(Election election) {
			long confirmed = election.candidates()
				.stream()
				.filter((peer) -> election.hasConfirmed(peer, this.version))
				.count();
			return 2 * (1 + confirmed) >= this.candidates;
		}

		@Override
		public boolean await(boolean mayWait) {
			ElectionJobGate.Runner runner = ElectionTaskLedger.this.runner;
			synchronized (runner) {
				for (int waits = 0; mayWait && waits < MAX_WAITS && !isDecided(); waits++) {
					runner.awaitAnswers(this::isDecided);
				}
				boolean starts = this.election == null || isKnownToHalf(this.election)
						|| ElectionTaskLedger.this.leader.getAsBoolean();
				if (starts) {
					this.task.started(this.job, this.due);
				}
				else {
					this.task.abandoned(this.due);
				}
				return starts;
			}
		}

	}

}
