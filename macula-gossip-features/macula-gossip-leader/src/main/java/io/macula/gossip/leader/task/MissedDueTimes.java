package io.macula.gossip.leader.task;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.macula.gossip.leader.gate.MissedRuns;
import io.macula.gossip.leader.gate.TaskLedger;
import io.macula.gossip.leader.gate.TaskName;
import org.jspecify.annotations.Nullable;

/**
 * Finds the due times of one task that had no run. The gap before a run that begins
 * counts as missed, except for the times that fell within the task's own run, which plain
 * Spring skips too. Thread-safe.
 */
final class MissedDueTimes {

	private final TaskName name;

	private final DueTimes dueTimes;

	private final Supplier<TaskLedger> ledger;

	private final Instant scheduledAt;

	/**
	 * The job that the task has last called first; {@code null} before its first call.
	 */
	private volatile @Nullable String job;

	/** Up to here, the task's runs have made no call that could have been missed. */
	private volatile Instant withoutCallUntil = Instant.EPOCH;

	MissedDueTimes(TaskName name, DueTimes dueTimes, Supplier<TaskLedger> ledger) {
		this.name = name;
		this.dueTimes = dueTimes;
		this.ledger = ledger;
		this.scheduledAt = dueTimes.now();
	}

	/**
	 * Begin a run. Report the gap before its due time, and the times that passed while it
	 * was waiting for a thread.
	 */
	TaskLedger.@Nullable Start begin(String job, Instant due, TaskRun run) {
		this.job = job;
		TaskLedger ledger = this.ledger.get();
		TaskLedger.Start start = ledger.beginTriggered(this.name, job, due.toEpochMilli());
		if (start == null) {
			return null;
		}
		report(job, start.accountedBefore(), due.minusMillis(1),
				start.isSameTerm() ? MissedRuns.Cause.BUSY_SCHEDULER : MissedRuns.Cause.FAILOVER);
		Instant until = withoutRunUntil(due, run, run.startedAt());
		if (report(job, Math.max(start.accountedBefore(), due.toEpochMilli()), until,
				MissedRuns.Cause.BUSY_SCHEDULER)) {
			ledger.accountFor(this.name, lastDueTime(due, until).toEpochMilli());
		}
		return start;
	}

	/**
	 * Report the due times that passed while a run was waiting for the others.
	 */
	void waited(String job, Instant due, TaskRun run, Instant since) {
		TaskLedger ledger = this.ledger.get();
		Instant until = withoutRunUntil(due, run, this.dueTimes.now());
		if (report(job, Math.max(since.toEpochMilli(), ledger.accountedUntil(this.name)), until,
				MissedRuns.Cause.WAITING)) {
			ledger.accountFor(this.name, lastDueTime(due, until).toEpochMilli());
		}
	}

	/**
	 * With virtual threads, a later time can have its own run, except during a late one.
	 */
	private Instant withoutRunUntil(Instant due, TaskRun run, Instant time) {
		return run.isLate() ? time : this.dueTimes.beforePending(due, time);
	}

	private Instant lastDueTime(Instant due, Instant until) {
		List<Instant> later = this.dueTimes.between(due, until);
		return later.isEmpty() ? due : later.get(later.size() - 1);
	}

	/**
	 * A run has returned.
	 * @return the last due time that it has covered, if it has been the leader's
	 */
	@Nullable Instant ended(Instant due, boolean called, boolean admitted) {
		if (called && !admitted) {
			return null;
		}
		Instant covered = lastDueTime(due, this.dueTimes.now());
		if (admitted) {

			this.ledger.get().accountFor(this.name, covered.toEpochMilli());
			return covered;
		}
		this.withoutCallUntil = covered;
		// The others need not know of a task that has never made a call
		if (this.job != null) {
			this.ledger.get().ranWithoutCall(this.name, covered.toEpochMilli());
		}
		return null;
	}

	boolean isOlderThan(Instant due, Duration age) {
		return this.dueTimes.now().isAfter(due.plus(age));
	}

	/**
	 * Report a due time that is too old for a late run, and those before it.
	 */
	void reportUntil(String job, Instant due) {
		TaskLedger ledger = this.ledger.get();
		if (!report(job, ledger.accountedUntil(this.name), due, MissedRuns.Cause.FAILOVER)) {
			ledger.missed(new MissedRuns(job, 1, due, due, false, MissedRuns.Cause.FAILOVER));
		}
		ledger.accountFor(this.name, due.toEpochMilli());
	}

	/**
	 * Another call of the job stands for a due time.
	 */
	void cover(String job, Instant due) {
		TaskLedger ledger = this.ledger.get();
		report(job, ledger.accountedUntil(this.name), due.minusMillis(1), MissedRuns.Cause.FAILOVER);
		ledger.accountFor(this.name, due.toEpochMilli());
	}

	private boolean report(String job, long accounted, Instant until, MissedRuns.Cause cause) {
		if (accounted >= until.toEpochMilli()) {
			return false;
		}
		Instant after = Collections
			.max(List.of((accounted != 0) ? Instant.ofEpochMilli(accounted) : this.scheduledAt, this.withoutCallUntil));
		List<Instant> missed = this.dueTimes.between(after, until);
		if (!missed.isEmpty()) {
			Instant last = missed.get(missed.size() - 1);
			this.ledger.get()
				.missed(new MissedRuns(job, missed.size(), missed.get(0), last, this.dueTimes.isFrequent(last), cause));
		}
		return !missed.isEmpty();
	}

	void abandoned(String job, Instant due) {
		this.ledger.get().missed(new MissedRuns(job, 1, due, due, false, MissedRuns.Cause.ABANDONED));
	}

	/**
	 * The task has been cancelled. If another task of its name has started the due time
	 * that it was waiting for, no successor runs it.
	 */
	void cancelled(Predicate<Instant> waitingFor) {
		TaskLedger.LastStart started = this.ledger.get().lastStartHere(this.name);
		if (started != null && waitingFor.test(Instant.ofEpochMilli(started.due()))) {
			abandoned(Objects.requireNonNullElse(this.job, started.job()), Instant.ofEpochMilli(started.due()));
		}
	}

}
