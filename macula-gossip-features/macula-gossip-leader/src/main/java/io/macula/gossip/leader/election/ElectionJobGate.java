package io.macula.gossip.leader.election;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import io.macula.gossip.leader.gate.DeclaredJob;
import io.macula.gossip.leader.gate.JobGate;
import io.macula.gossip.leader.gate.TaskLedger;
import org.jspecify.annotations.Nullable;

/**
 * The {@link JobGate} of an elected leadership. It lets a job begin if this instance
 * leads and no previous leader still runs the job, and sends any resulting claims at
 * once. It uses the election's lock. Thread-safe.
 */
public final class ElectionJobGate implements JobGate {

	private final Runner runner;

	private final ElectionLoop loop;

	private final Candidate candidate;

	/** The bean's answer, which a test may have stubbed. */
	private final BooleanSupplier leader;

	public ElectionJobGate(Runner runner, ElectionLoop loop, BooleanSupplier leader) {
		this.runner = runner;
		this.loop = loop;
		this.candidate = loop.candidate();
		this.leader = leader;
	}

	@Override
	public boolean mayBegin(String job) {
		synchronized (this.runner) {
			return this.leader.getAsBoolean() && !this.candidate.runsElsewhere(job);
		}
	}

	@Override
	public boolean begin(String job) {
		synchronized (this.runner) {
			this.runner.awaitPauseCheck();
			if (!this.candidate.begin(job, this.leader.getAsBoolean())) {
				return false;
			}
			this.runner.jobBegun(job);
		}
		this.runner.sendClaims();
		return true;
	}

	@Override
	public void join(String job) {
		synchronized (this.runner) {
			this.candidate.join(job);
			this.runner.jobBegun(job);
		}
		this.runner.sendClaims();
	}

	@Override
	public boolean leads() {
		return this.leader.getAsBoolean();
	}

	@Override
	public boolean isKnownToTheLeader() {
		synchronized (this.runner) {
			Election election = this.candidate.election();
			return leads() || (election != null && election.followsALeader());
		}
	}

	@Override
	public void completed(String job, boolean success) {
		synchronized (this.runner) {
			this.candidate.completed(job, success, this.loop.now());
		}
	}

	@Override
	public boolean awaitsFirstElection() {
		synchronized (this.runner) {
			return this.loop.awaitsFirstElection();
		}
	}

	@Override
	public TaskLedger tasks() {
		return new ElectionTaskLedger(this.runner, this.candidate, this.leader);
	}

	@Override
	public boolean isElectedIn(String cluster) {
		return Objects.equals(cluster, this.runner.clusterName());
	}

	@Override
	public boolean isNodeOff() {
		return this.loop.isNodeOff();
	}

	@Override
	public void awaitLostLeader() {
		this.runner.awaitLostLeader();
	}

	@Override
	public BooleanSupplier checkReach() {
		long question;
		synchronized (this.runner) {
			question = this.candidate.cutOffCheck().ask();
		}
		return () -> {
			synchronized (this.runner) {
				// Without an election, a test has decided who leads
				return this.candidate.cutOffCheck().allows(question, this.candidate.election(), this.loop.now())
						|| ((this.candidate.election() == null || this.loop.override() != null)
								&& this.leader.getAsBoolean());
			}
		};
	}

	@Override
	public void awaitReach(BooleanSupplier reached) {
		if (!reached.getAsBoolean()) {
			this.runner.sendClaims();
			this.runner
				.awaitAnswers(() -> reached.getAsBoolean() || !this.candidate.cutOffCheck().warnings().isEmpty());
		}
	}

	@Override
	public void awaitFirstElection() {
		synchronized (this.runner) {
			while (this.loop.awaitsFirstElection() && !Thread.currentThread().isInterrupted()) {
				this.runner.awaitAnswers(() -> !this.loop.awaitsFirstElection());
			}
		}
	}

	@Override
	public boolean leadsOrMayLeadSoon() {
		synchronized (this.runner) {
			return this.loop.leadsOrMayLeadSoon();
		}
	}

	@Override
	public void end(String job) {
		synchronized (this.runner) {
			this.candidate.end(job);
		}
		this.runner.sendClaims();
	}

	@Override
	public boolean runsElsewhere(String job) {
		synchronized (this.runner) {
			return this.candidate.runsElsewhere(job);
		}
	}

	@Override
	public @Nullable CompletableFuture<Boolean> awaitOtherLeader(boolean silent) {
		CompletableFuture<Boolean> confirmation;
		synchronized (this.runner) {
			confirmation = this.loop.mayComeToLead() ? this.candidate.awaitOtherLeader(silent, this.loop.now()) : null;
		}
		this.runner.sendClaims();
		return confirmation;
	}

	@Override
	public boolean areCallsHeldElsewhere() {
		synchronized (this.runner) {
			return this.candidate.areCallsHeldElsewhere();
		}
	}

	@Override
	public void dropped(String job, boolean shared) {
		synchronized (this.runner) {
			// This instance may have come to lead since it skipped the call
			if (this.loop.isElecting() || (this.loop.mayComeToLead() && mayBegin(job))) {
				this.candidate.missedRunTracker().lost(job, shared, this.loop.now());
			}
		}
	}

	@Override
	public void declare(DeclaredJob job) {
		synchronized (this.runner) {
			this.candidate.declare(job);
		}
	}

	@Override
	public void declareOther(String method) {
		synchronized (this.runner) {
			this.candidate.declareOther(method);
		}
	}

	/**
	 * Owns the threads and the network. It is also the lock of the election.
	 */
	public interface Runner {

		String clusterName();

		/**
		 * Wait until a leader that was paused knows whether it still leads. The calls
		 * that became due meanwhile would otherwise run before it notices a closed link.
		 */
		void awaitPauseCheck();

		/**
		 * Wait until a leader whose link has closed has linked again, or counts as ended.
		 */
		void awaitLostLeader();

		/**
		 * Wait for a condition, at most until the other candidates have answered or gone
		 * silent.
		 */
		void awaitAnswers(BooleanSupplier done);

		/**
		 * A job has begun on this thread.
		 */
		void jobBegun(String job);

		/**
		 * Make the calls that are due. The caller does not hold the lock.
		 */
		void sendClaims();

	}

}
