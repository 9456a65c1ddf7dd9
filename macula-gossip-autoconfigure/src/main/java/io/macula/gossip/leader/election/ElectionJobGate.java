package io.macula.gossip.leader.election;

import java.util.concurrent.CompletableFuture;

import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.job.DeclaredJob;
import io.macula.gossip.leader.job.JobGate;
import org.jspecify.annotations.Nullable;

/**
 * Lets a job begin by the state of the election, and tells the other candidates of its
 * start and end at once. It shares the runner's lock. Thread-safe.
 */
final class ElectionJobGate implements JobGate {

	private final ElectionRunner runner;

	private final Candidate candidate;

	/** The bean, whose answer a test may have stubbed. */
	private final Leadership leadership;

	ElectionJobGate(ElectionRunner runner, Candidate candidate, Leadership leadership) {
		this.runner = runner;
		this.candidate = candidate;
		this.leadership = leadership;
	}

	@Override
	public boolean mayBegin(String job) {
		synchronized (this.runner) {
			return this.leadership.isLeader() && !this.candidate.runsElsewhere(job);
		}
	}

	@Override
	public boolean begin(String job, boolean cron) {
		synchronized (this.runner) {
			this.runner.awaitPauseCheck();
			if (!this.candidate.begin(job, this.leadership.isLeader(), cron, System.nanoTime())) {
				if (this.runner.isNodeOff()) {
					this.candidate.missedRunTracker().notStarted(job);
				}
				return false;
			}
			this.runner.jobBegun(job);
		}
		this.runner.sendClaims();
		return true;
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
	public @Nullable CompletableFuture<Boolean> awaitOtherLeader() {
		CompletableFuture<Boolean> confirmation;
		synchronized (this.runner) {
			confirmation = this.runner.mayComeToLead() ? this.candidate.awaitOtherLeader(System.nanoTime()) : null;
		}
		this.runner.sendClaims();
		return confirmation;
	}

	@Override
	public void dropped(String job, boolean shared) {
		synchronized (this.runner) {
			if (this.runner.isElecting()) {
				this.candidate.missedRunTracker().lost(job, shared, System.nanoTime());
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
	public boolean wasStartedElsewhere(String job) {
		synchronized (this.runner) {
			return this.candidate.jobs().wasStartedElsewhere(job);
		}
	}

}
