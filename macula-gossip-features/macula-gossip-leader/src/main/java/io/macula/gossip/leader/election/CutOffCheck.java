package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

import io.macula.gossip.NodeName;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a silent node is lost, or this instance is the one that is cut off. A
 * cut-off instance sees the others go silent one at a time. So a node counts as lost only
 * when every other candidate has confirmed a newer claim or is down too, and at least
 * half of the earlier candidates remain. Until then, {@code @LeaderOnly} calls for that
 * node are held. Used under the election's lock, except for its warnings.
 */
final class CutOffCheck {

	/** After a partition, the other nodes need this long to link again. */
	private final Duration recovery;

	private final Log logger;

	private Set<NodeName> candidates = Set.of();

	/**
	 * The other candidates before the losses that are still in doubt; empty if none is.
	 */
	private final Set<NodeName> before = new HashSet<>();

	private long asked;

	private long answered;

	private @Nullable Round round;

	private boolean cutOff;

	private boolean newLosses;

	/** When this instance last reached fewer than half, during these losses. */
	private @Nullable Long cutOffAt;

	private volatile List<String> warnings = List.of();

	CutOffCheck(ElectionSettings settings, Log logger) {
		this.recovery = settings.initialDelay().multipliedBy(2);
		this.logger = logger;
	}

	/**
	 * Begin a check, because a node has gone silent.
	 * @return the number to pass to {@link #allows}
	 */
	long ask() {
		return ++this.asked;
	}

	boolean allows(long question, @Nullable Election election, long now) {
		if (question > this.answered && election != null) {
			check(election, now);
		}
		return question <= this.answered;
	}

	/**
	 * Return a test of whether the checks begun so far have passed.
	 */
	BooleanSupplier latestAnswer() {
		long question = this.asked;
		return () -> question <= this.answered;
	}

	boolean isHoldingCalls() {
		return this.cutOffAt != null && this.asked > this.answered;
	}

	List<String> warnings() {
		return this.warnings;
	}

	void step(Election election, ClusterState cluster, long now) {
		Set<NodeName> current = election.candidates();
		List<NodeName> gone = this.candidates.stream().filter((node) -> !current.contains(node)).toList();
		List<NodeName> silent = gone.stream().filter((node) -> cluster.isGone(node) && !cluster.hasLeft(node)).toList();
		this.newLosses = !silent.isEmpty() && !this.cutOff;
		if (!silent.isEmpty()) {
			this.round = null;
			if (this.before.isEmpty()) {
				this.before.addAll(this.candidates);
			}
		}
		gone.stream().filter((node) -> !silent.contains(node)).forEach(this.before::remove);
		this.candidates = current;
		this.cutOff = isCutOff(election);
		check(election, now);
	}

	/**
	 * Return whether this instance reaches fewer than half of the candidates that it had.
	 * Those that have stopped, or whose link has closed, no longer count.
	 */
	boolean isCutOff(Election election) {
		return 2 * election.reach() < this.before.size() + 1;
	}

	/**
	 * Return whether the last step has found a silent candidate, while this instance had
	 * reached half until then.
	 */
	boolean hasNewLosses() {
		return this.newLosses;
	}

	String describe(Election election) {
		return "This instance reaches only %d of the %d candidates that it had, so it may be cut off."
			.formatted(election.reach(), this.before.size() + 1);
	}

	private void check(Election election, long now) {
		if (isCutOff(election)) {
			this.cutOffAt = now;
			this.round = null;
			warn(election);
			return;
		}
		this.warnings = List.of();
		boolean needed = !this.before.isEmpty() || this.asked > this.answered;
		if (!needed || (this.cutOffAt != null && now - this.cutOffAt < this.recovery.toNanos())) {
			return;
		}
		if (this.round == null || this.round.election() != election) {
			election.renew();
			this.round = new Round(election, election.claim().version(), this.asked);
		}
		long version = this.round.version();
		if (election.peers().stream().allMatch((peer) -> election.hasConfirmed(peer, version))) {
			this.answered = this.round.asked();
			this.round = null;
			this.cutOffAt = null;
			this.before.clear();
			check(election, now);
		}
	}

	private void warn(Election election) {
		if (this.asked > this.answered) {
			String warning = describe(election)
					+ " It holds its @LeaderOnly calls for the silent nodes until it reaches half again. Check the network, or start the missing instances.";

			if (this.warnings.isEmpty()) {
				this.logger.warn(warning);
			}
			this.warnings = List.of(warning);
		}
	}

	/**
	 * A claim that every peer has to confirm.
	 *
	 * @param election the election that sends it
	 * @param version its version
	 * @param asked the number of the last check that began before it
	 */
	private record Round(Election election, long version, long asked) {
	}

}
