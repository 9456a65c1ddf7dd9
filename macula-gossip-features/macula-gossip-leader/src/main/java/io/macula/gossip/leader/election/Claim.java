package io.macula.gossip.leader.election;

import java.util.Comparator;
import java.util.Map;

import io.macula.gossip.NodeName;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.leader.report.JobReport;
import io.macula.gossip.leader.report.Standing;
import org.jspecify.annotations.Nullable;

/**
 * The state that a candidate sends to the other instances.
 *
 * @param version grows with each change, so that a late message is recognized
 * @param ticket its place in the queue for the lead, greater than every ticket that it
 * had seen; 0 if it has none
 * @param isolated whether it took the ticket alone and nobody has joined it since. Such a
 * ticket says nothing about who came first.
 * @param leading whether it is the leader, or is still stepping down
 * @param vote its vote
 * @param jobs its jobs, as they concern the receiver
 * @param waiting whether it has no ticket because it may be cut off
 */
record Claim(long version, long ticket, boolean isolated, boolean leading, Vote vote, JobReport jobs, boolean waiting) {

	/** The order of the queue. */
	static final Comparator<Map.Entry<NodeName, Claim>> RANK = Comparator.<Map.Entry<NodeName, Claim>, Boolean>comparing(
			(entry) -> !entry.getValue().hasTicket())
		.thenComparing((entry) -> entry.getValue().isolated())
		.thenComparingLong((entry) -> entry.getValue().ticket())
		.thenComparing(Map.Entry::getKey);

	private static final AtomTerm TAG = AtomTerm.of("claim");

	boolean hasTicket() {
		return this.ticket != 0;
	}

	Standing standing() {
		return this.jobs.progress().standing();
	}

	/**
	 * Return the next version of this claim.
	 */
	Claim next(long ticket, boolean isolated, boolean leading, Vote vote) {
		return new Claim(this.version + 1, ticket, isolated, leading, vote, this.jobs, this.waiting);
	}

	Claim with(JobReport jobs) {
		return new Claim(this.version, this.ticket, this.isolated, this.leading, this.vote, jobs, this.waiting);
	}

	Claim withWaiting(boolean waiting) {
		return new Claim(this.version, this.ticket, this.isolated, this.leading, this.vote, this.jobs, waiting);
	}

	/**
	 * Return whether the node takes part in the election of an environment.
	 */
	boolean concerns(String environment) {
		return this.vote.concerns(environment);
	}

	/**
	 * Return whether a node that follows a linked leader decides the same with an earlier
	 * claim of this node. Votes and the times of runs do not matter to it.
	 */
	boolean isSameToAFollower(@Nullable Claim before) {
		return before != null && this.ticket == before.ticket && this.isolated == before.isolated
				&& this.leading == before.leading && this.waiting == before.waiting
				&& this.vote.eligible() == before.vote.eligible() && this.jobs.differsOnlyInRuns(before.jobs);
	}

	Term toTerm() {
		return TupleTerm.of(TAG, IntegerTerm.of(this.version), IntegerTerm.of(this.ticket), Term.of(this.isolated),
				Term.of(this.leading), this.vote.toTerm(), this.jobs.toTerm(), Term.of(this.waiting));
	}

	static @Nullable Claim read(@Nullable Term term) {
		if (term instanceof TupleTerm tuple && tuple.size() >= 8 && TAG.equals(tuple.get(0))
				&& tuple.get(1) instanceof IntegerTerm version && version.isLong()
				&& tuple.get(2) instanceof IntegerTerm ticket && ticket.isLong() && ticket.longValue() >= 0
				&& ticket.longValue() < Long.MAX_VALUE) {
			Vote vote = Vote.read(tuple.get(5));
			JobReport jobs = JobReport.read(tuple.get(6));
			if (vote != null && jobs != null) {
				return new Claim(version.longValue(), ticket.longValue(), AtomTerm.TRUE.equals(tuple.get(3)),
						AtomTerm.TRUE.equals(tuple.get(4)), vote, jobs, AtomTerm.TRUE.equals(tuple.get(7)));
			}
		}
		return null;
	}

}
