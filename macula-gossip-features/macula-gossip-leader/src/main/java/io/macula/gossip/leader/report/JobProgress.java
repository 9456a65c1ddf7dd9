package io.macula.gossip.leader.report;

import java.util.Map;
import java.util.Set;

import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;

/**
 * The part of a {@link JobReport} that says how its sender's work is going. Each instance
 * numbers the changes of its due times, so that a report needs only the new ones.
 *
 * @param base the report has the due times that have changed after this number; with 0,
 * all
 * @param lastChange the number of the sender's last change
 * @param received the last of the receiver's changes that the sender has
 * @param unfinished the due time of each job that a crash would interrupt, or 0
 * @param unstarted for each name of several tasks, how many have yet to start a due time
 * that one of them has started
 * @param standing what speaks against the sender as the leader
 * @param succeeded the receiver's failing jobs that have succeeded on the sender
 */
public record JobProgress(long base, long lastChange, long received, Map<String, Long> unfinished,
		Map<String, Long> unstarted, Standing standing, Set<String> succeeded) {

	/** Stands for the progress of an instance of the baseline, which sends none. */
	public static final JobProgress NONE = new JobProgress(0, 0, 0, Map.of(), Map.of(), Standing.GOOD, Set.of());

	public JobProgress {
		unfinished = Map.copyOf(unfinished);
		succeeded = Set.copyOf(succeeded);
	}

	Term toTerm() {
		return TupleTerm.of(IntegerTerm.of(this.base), IntegerTerm.of(this.lastChange), IntegerTerm.of(this.received),
				JobReport.timesToTerm(this.unfinished), JobReport.timesToTerm(this.unstarted),
				Term.of(this.standing.unhealthy()), JobReport.toTerm(this.standing.failing()),
				JobReport.toTerm(this.succeeded));
	}

	static JobProgress read(Term term) {
		if (!(term instanceof TupleTerm tuple && tuple.size() >= 8)) {
			return NONE;
		}
		return new JobProgress(number(tuple.get(0)), number(tuple.get(1)), number(tuple.get(2)),
				JobReport.times(tuple.get(3)), JobReport.times(tuple.get(4)),
				new Standing(AtomTerm.TRUE.equals(tuple.get(5)), JobReport.names(tuple.get(6))),
				JobReport.names(tuple.get(7)));
	}

	private static long number(Term term) {
		return (term instanceof IntegerTerm number && number.isLong()) ? Math.max(0, number.longValue()) : 0;
	}

}
