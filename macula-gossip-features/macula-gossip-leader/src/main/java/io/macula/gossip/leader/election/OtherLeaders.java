package io.macula.gossip.leader.election;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import io.macula.gossip.NodeName;

/**
 * Finds the leaders other than this node in the claims of the linked instances. Used
 * under the election's lock.
 */
final class OtherLeaders {

	private final NodeName self;

	private final LinkedInstances peers;

	OtherLeaders(NodeName self, LinkedInstances peers) {
		this.self = self;
		this.peers = peers;
	}

	/**
	 * Return those of an environment, as seen from here or by a peer.
	 */
	Stream<NodeName> in(String environment) {
		Stream<NodeName> reported = reportedIn(environment).filter((node) -> !this.peers.names().contains(node));
		Stream<NodeName> linked = this.peers.leaders()
			.filter((entry) -> entry.getValue().concerns(environment))
			.sorted(Claim.RANK)
			.map(Map.Entry::getKey);
		return Stream.concat(linked, reported).distinct();
	}

	/**
	 * Return the peers that lead, or are still stepping down.
	 */
	List<LinkedInstance> linked() {
		return this.peers.leaders().map((entry) -> Objects.requireNonNull(this.peers.get(entry.getKey()))).toList();
	}

	/**
	 * Return those that the peers' votes name.
	 */
	Stream<NodeName> reportedIn(String environment) {
		return this.peers.claims().<NodeName>mapMulti((entry, leaders) -> {
			Vote vote = entry.getValue().vote();
			NodeName leader = vote.concerns(environment) ? vote.leader() : null;
			if (leader != null && !leader.equals(this.self)) {
				leaders.accept(leader);
			}
		});
	}

	/**
	 * Return one that has confirmed a version of this node's claim, and is not stepping
	 * down.
	 */
	Optional<NodeName> confirming(long version, String environment) {
		return this.peers.leaders()
			.filter((entry) -> entry.getValue().hasTicket() && entry.getValue().concerns(environment))
			.map(Map.Entry::getKey)
			.filter((node) -> Objects.requireNonNull(this.peers.get(node)).confirmed >= version)
			.findFirst();
	}

	/**
	 * Return whether a peer has led ever since this node received its first claim.
	 */
	boolean oneLedWhenItLinked() {
		return this.peers.all().stream().anyMatch((peer) -> peer.claim != null && !peer.hasFollowed);
	}

}
