package io.macula.gossip.leader.election;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether another instance handles a node's departure, so that this one can
 * drop the {@code @LeaderOnly} listener calls that it holds for it. A leader that has
 * just failed still looks like one, so it must confirm a claim that is newer than the
 * departure. For a silent node, a leader that may be cut off does not count, because it
 * holds its own calls and may stop before it makes them. Used under the election's lock.
 */
final class LeaderConfirmations {

	private final List<Request> requests = new ArrayList<>();

	/**
	 * Ask for a confirmation. The caller cancels one that it no longer needs.
	 * @param notCutOff for a silent node, tells whether this instance is sure that it is
	 * not cut off; otherwise {@code null}
	 * @return completes with whether the leader was linked at this moment or led before
	 * it linked, and this instance has not led in between
	 */
	CompletableFuture<Boolean> request(@Nullable Election election, @Nullable BooleanSupplier notCutOff, long now) {
		if (election != null) {
			election.renewForLeaders();
		}
		Request request = new Request(election, notCutOff, now);
		this.requests.removeIf((each) -> each.result.isDone());
		this.requests.add(request);
		return request.result;
	}

	void check(Election election, long now) {
		this.requests.removeIf((each) -> each.result.isDone());
		if (this.requests.isEmpty()) {
			return;
		}
		Set<NodeName> holders = election.claims()
			.filter((entry) -> entry.getValue().jobs().holdingCalls())
			.map(Map.Entry::getKey)
			.collect(Collectors.toSet());
		this.requests.forEach((request) -> request.check(election, holders, now));
	}

	private static final class Request {

		private final CompletableFuture<Boolean> result = new CompletableFuture<>();

		private final @Nullable Election election;

		private final @Nullable BooleanSupplier notCutOff;

		private final long version;

		private final Set<NodeName> linked;

		/** Those of the linked nodes that have held their calls since. */
		private final Set<NodeName> held = new HashSet<>();

		private boolean led;

		Request(@Nullable Election election, @Nullable BooleanSupplier notCutOff, long now) {
			this.election = election;
			this.notCutOff = notCutOff;
			this.version = (election != null) ? election.claim().version() : 0;
			this.linked = new HashSet<>((election != null) ? election.peers() : Set.of());
			this.led = election != null && election.isLeader(now);
		}

		void check(Election election, Set<NodeName> holders, long now) {
			this.led |= election.isLeader(now);
			if (this.notCutOff != null) {
				this.held.addAll(holders);
			}
			// A node that links again under its name has not seen the event
			this.linked.retainAll(election.peers());
			this.held.retainAll(this.linked);
			election.otherLeaders()
				.confirming((this.election == election) ? this.version : 0, election.ownVote().environment())
				.filter((leader) -> !election.isLeader(now) && mayMakeCalls(leader, holders))
				.ifPresent((leader) -> this.result.complete(hasSeenEvent(leader, election)));
		}

		/**
		 * A leader may not have noticed the silence yet when it confirms.
		 */
		private boolean mayMakeCalls(NodeName leader, Set<NodeName> holders) {
			return this.notCutOff == null
					|| (!holders.contains(leader) && (this.held.contains(leader) || this.notCutOff.getAsBoolean()));
		}

		private boolean hasSeenEvent(NodeName leader, Election election) {
			return this.held.contains(leader) || (!this.led && (this.election != election
					|| this.linked.contains(leader) || election.otherLeaders().oneLedWhenItLinked()));
		}

	}

}
