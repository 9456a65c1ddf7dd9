package io.macula.gossip.leader.election;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

import io.macula.gossip.NodeName;
import io.macula.gossip.leader.report.JobReport;

/**
 * Remembers what the warnings need to know of other leaders: whether one has led beside
 * this node, and how the last one ended. No decision depends on it. Used under the
 * election's lock.
 */
final class LeaderHistory {

	private static final int MAX_LOST = 1024;

	private final LinkedInstances peers;

	/** The candidates that went down without leaving. They may lead elsewhere. */
	private final Set<NodeName> lost = new HashSet<>();

	/** The last report of each lost candidate, until there is a leader again. */
	private final Map<NodeName, JobReport> lastReports = new HashMap<>();

	private Map<NodeName, ?> links = Map.of();

	/** The other leaders that this leader has found, and not yet reported. */
	private final Set<NodeName> rivals = new TreeSet<>();

	/** Whether the last other leader stepped down while it was linked. */
	private boolean handedOver;

	LeaderHistory(LinkedInstances peers) {
		this.peers = peers;
	}

	/**
	 * A peer has sent a new claim, which has not been stored yet.
	 * @param rival whether it leads beside this node
	 */
	void received(LinkedInstance peer, Claim claim, boolean rival) {
		if (claim.leading() || (peer.claim != null && peer.claim.leading())) {
			this.handedOver = !claim.leading();
		}
		if (rival && !peer.rival) {
			this.rivals.add(peer.name);
		}
		// It may take a new ticket before it has finished stepping down
		peer.rival = rival || (peer.rival && claim.leading());
	}

	/**
	 * A peer's vote names a node that leads beside this one.
	 */
	void rivalReported(NodeName node) {
		LinkedInstance peer = this.peers.get(node);
		if (peer == null || !peer.rival) {
			this.rivals.add(node);
		}
	}

	/**
	 * Take the links of the next step, before the peers do.
	 */
	void linksChange(Map<NodeName, ?> links, Predicate<NodeName> left) {
		if (links == this.links) {
			return;
		}
		this.links = links;
		this.lost.removeIf(links::containsKey);
		this.lastReports.keySet().retainAll(this.lost);
		for (LinkedInstance peer : this.peers.all()) {
			if (!peer.absent && !links.containsKey(peer.name) && !left.test(peer.name) && this.lost.size() < MAX_LOST) {
				this.lost.add(peer.name);
				this.lastReports.put(peer.name, (peer.claim != null) ? peer.claim.jobs() : JobReport.EMPTY);
			}
		}
	}

	Map<NodeName, JobReport> takeLastReports() {
		Map<NodeName, JobReport> reports = Map.copyOf(this.lastReports);
		this.lastReports.clear();
		return reports;
	}

	void ticketDropped() {
		this.handedOver = false;
	}

	/**
	 * Return the nodes that have been found leading beside this one since the last call.
	 */
	List<NodeName> takeRivals() {
		List<NodeName> found = List.copyOf(this.rivals);
		this.rivals.clear();
		return found;
	}

	/**
	 * Return whether the last leader has handed over, and no other candidate can have run
	 * the jobs.
	 */
	boolean knowsAllRuns() {
		return this.handedOver && this.lost.isEmpty();
	}

}
