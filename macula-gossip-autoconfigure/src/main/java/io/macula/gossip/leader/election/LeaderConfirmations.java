package io.macula.gossip.leader.election;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether another instance leads after a given moment. A leader that has just
 * failed still looks like one, so it must confirm a new claim. Used under the election's
 * lock.
 */
final class LeaderConfirmations {

	private final List<Request> requests = new ArrayList<>();

	/**
	 * Ask for a confirmation. The caller cancels one that it no longer needs.
	 * @return completes with whether the leader was linked at this moment or led before
	 * it linked, and this instance has not led in between
	 */
	CompletableFuture<Boolean> request(@Nullable Election election, long now) {
		if (election != null) {
			election.renewForLeaders();
		}
		Request request = new Request(election, now);
		this.requests.removeIf((each) -> each.result.isDone());
		this.requests.add(request);
		return request.result;
	}

	void check(Election election, long now) {
		this.requests.removeIf((each) -> each.result.isDone());
		for (Request request : this.requests) {
			request.led |= election.isLeader(now);
			// A node that links again under its name has not seen the event
			request.linked.retainAll(election.peers());
			election.otherLeaders()
				.confirming((request.election == election) ? request.version : 0, election.ownVote().environment())
				.filter((leader) -> !election.isLeader(now))
				.ifPresent((leader) -> request.result.complete(!request.led && (request.election != election
						|| request.linked.contains(leader) || election.otherLeaders().oneLedWhenItLinked())));
		}
	}

	private static final class Request {

		private final CompletableFuture<Boolean> result = new CompletableFuture<>();

		private final @Nullable Election election;

		private final long version;

		private final Set<NodeName> linked;

		private boolean led;

		Request(@Nullable Election election, long now) {
			this.election = election;
			this.version = (election != null) ? election.claim().version() : 0;
			this.linked = new HashSet<>((election != null) ? election.peers() : Set.of());
			this.led = election != null && election.isLeader(now);
		}

	}

}
