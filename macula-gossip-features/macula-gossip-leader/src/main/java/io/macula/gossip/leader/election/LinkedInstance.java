package io.macula.gossip.leader.election;

import java.util.HashSet;
import java.util.Set;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * What an {@link Election} knows of one other instance, for as long as their link lasts.
 * Used under the election's lock.
 */
final class LinkedInstance {

	final NodeName name;

	final Object link;

	/** The jobs that this node has started during the link. */
	final Set<String> startedJobs = new HashSet<>();

	/** Those of them that it has yet to confirm. */
	final Set<String> unconfirmedJobs = new HashSet<>();

	/** The jobs that have failed there, and have succeeded here since. */
	final Set<String> succeededJobs = new HashSet<>();

	/** The names of its tasks with a trigger, once it has listed them all. */
	@Nullable Set<String> tasks;

	/** The last of its changes of due times that this node has. */
	long receivedTimes;

	/** The last of this node's changes of due times that it has. */
	long confirmedTimes;

	/** Its latest claim. Only {@link LinkedInstances} changes it. */
	@Nullable Claim claim;

	/** The version of this node's claim that it has confirmed. */
	long confirmed;

	/** The version that it has to confirm. */
	long required;

	/** The same, without the versions that only report who leads. */
	long awaited;

	/** How many claims have come from it. */
	long received;

	/** Since when it has reported running jobs. */
	long runningSince;

	boolean hasFollowed;

	boolean hasQueued;

	/** Whether its last claim said that it leads, while this node did. */
	boolean rival;

	boolean calling;

	/** Whether it is no candidate. */
	boolean absent;

	LinkedInstance(NodeName name, Object link) {
		this.name = name;
		this.link = link;
	}

	boolean isNews(Claim received) {
		return this.claim == null || received.version() > this.claim.version();
	}

	/**
	 * Return whether it is a candidate that has not left the queue, as a stopping one
	 * does. A newcomer counts before its first claim, because no one leads until it
	 * responds.
	 */
	boolean isStaying() {
		return !this.absent && (!this.hasQueued || (this.claim != null && this.claim.hasTicket()));
	}

	boolean isUpToDate() {
		return this.absent || this.confirmed >= this.required;
	}

}
