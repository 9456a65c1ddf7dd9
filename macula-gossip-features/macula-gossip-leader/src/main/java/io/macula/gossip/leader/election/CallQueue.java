package io.macula.gossip.leader.election;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.macula.gossip.NodeName;

/**
 * Decides when this node sends its claim to each linked instance, with one call to each
 * at a time.
 * <p>
 * An instance that has to confirm a change is called at once. A vote that only reports
 * who leads goes to a few instances at once and then to one at a time, because every
 * follower has such a report for every other. Meanwhile a later vote replaces it, or it
 * travels in the response to that instance's own call. Used under the election's lock.
 */
final class CallQueue {

	private static final Duration REPORT_INTERVAL = Duration.ofMillis(200);

	/** One report is enough to keep a node from taking over. */
	private static final int IMMEDIATE_REPORTS = 4;

	private final NodeName self;

	private final LinkedInstances peers;

	private final Set<LinkedInstance> due = new LinkedHashSet<>();

	private final Set<LinkedInstance> unreported = new LinkedHashSet<>();

	private long reportedAt;

	private int reportsLeft;

	CallQueue(NodeName self, LinkedInstances peers, long now) {
		this.self = self;
		this.peers = peers;
		this.reportedAt = now;
	}

	/**
	 * Return how long a node's peers may hold its previous report.
	 */
	static Duration reportTime(int peers) {
		// The timer can be late by half an interval
		return REPORT_INTERVAL.multipliedBy(3L * Math.max(0, peers - IMMEDIATE_REPORTS)).dividedBy(2);
	}

	/**
	 * Have a peer confirm a version of the claim, or a later one.
	 */
	void require(LinkedInstance peer, long version) {
		peer.awaited = Math.max(peer.awaited, version);
		send(peer, version);
	}

	private void send(LinkedInstance peer, long version) {
		peer.required = Math.max(peer.required, version);
		if (!peer.isUpToDate()) {
			this.due.add(peer);
		}
	}

	/**
	 * Let all peers get the claim soon. Each node begins with those that follow it by
	 * name, so the two of a pair rarely call each other.
	 */
	void report() {
		this.reportsLeft = IMMEDIATE_REPORTS;
		this.unreported.clear();
		this.peers.all()
			.stream()
			.sorted(Comparator.<LinkedInstance, Boolean>comparing((peer) -> peer.name.compareTo(this.self) < 0)
				.thenComparing((peer) -> peer.name))
			.forEach(this.unreported::add);
	}

	/**
	 * A peer gets the claim in a response. If that is lost, the peer calls again.
	 */
	void responded(LinkedInstance peer) {
		this.unreported.remove(peer);
	}

	/**
	 * A call has ended, or a peer has shown that it is a candidate.
	 */
	void review(LinkedInstance peer) {
		require(peer, 0);
	}

	boolean hasDueCalls() {
		return !this.due.isEmpty();
	}

	boolean hasReports() {
		return !this.unreported.isEmpty();
	}

	/**
	 * Return the peers to call now.
	 * @param version that of the current claim
	 */
	List<LinkedInstance> take(long version, long now) {
		List<LinkedInstance> calls = new ArrayList<>();
		takeDue(calls);
		if (now - this.reportedAt >= REPORT_INTERVAL.toNanos()) {
			this.reportsLeft = Math.max(1, this.reportsLeft);
		}
		for (Iterator<LinkedInstance> next = this.unreported.iterator(); this.reportsLeft > 0 && next.hasNext();) {
			this.reportedAt = now;
			send(next.next(), version);
			next.remove();
			this.reportsLeft--;
		}
		takeDue(calls);
		return calls;
	}

	private void takeDue(List<LinkedInstance> calls) {
		for (LinkedInstance peer : this.due) {
			if (!peer.calling && !peer.isUpToDate() && this.peers.contains(peer)) {
				peer.calling = true;
				this.unreported.remove(peer);
				calls.add(peer);
			}
		}
		this.due.clear();
	}

}
