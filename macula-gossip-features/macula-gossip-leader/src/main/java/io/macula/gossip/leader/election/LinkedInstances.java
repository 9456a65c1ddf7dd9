package io.macula.gossip.leader.election;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.macula.gossip.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * The linked instances and their claims. Recording a claim takes constant time. Used
 * under the election's lock.
 */
final class LinkedInstances {

	private final Map<NodeName, LinkedInstance> peers = new HashMap<>();

	private final Set<LinkedInstance> withoutTicket = new LinkedHashSet<>();

	private Map<NodeName, ?> links = Map.of();

	private Set<NodeName> names = Set.of();

	private int candidates;

	private int holders;

	/** Built when it is read after a change. */
	private @Nullable Claims claims;

	/**
	 * Take the current links. A node with another link than before is a new peer.
	 * @param added takes each new peer
	 */
	void follow(Map<NodeName, ?> links, Consumer<LinkedInstance> added) {
		if (links == this.links) {
			return;
		}
		this.links = links;
		for (LinkedInstance peer : List.copyOf(this.peers.values())) {
			if (!peer.link.equals(links.get(peer.name))) {
				setClaim(peer, null);
				this.peers.remove(peer.name);
			}
		}
		links.forEach((node, link) -> {
			if (!this.peers.containsKey(node)) {
				LinkedInstance peer = new LinkedInstance(node, link);
				this.peers.put(node, peer);
				added.accept(peer);
			}
		});
		this.names = Set.copyOf(this.peers.keySet());
	}

	/**
	 * A response can arrive after its link has closed, and then counts for nothing.
	 */
	void setClaim(LinkedInstance peer, @Nullable Claim claim) {
		if (contains(peer)) {
			count(peer.claim, -1);
			count(claim, 1);
			this.claims = null;
			if (claim != null && !claim.hasTicket()) {
				this.withoutTicket.add(peer);
			}
			else {
				this.withoutTicket.remove(peer);
			}
		}
		peer.claim = claim;
	}

	private void count(@Nullable Claim claim, int change) {
		if (claim != null) {
			this.candidates += change;
			this.holders += (claim.waiting() || claim.jobs().holdingCalls()) ? change : 0;
		}
	}

	boolean contains(LinkedInstance peer) {
		return this.peers.get(peer.name) == peer;
	}

	@Nullable LinkedInstance get(@Nullable NodeName name) {
		return this.peers.get(name);
	}

	Collection<LinkedInstance> all() {
		return this.peers.values();
	}

	Set<NodeName> names() {
		return this.names;
	}

	/**
	 * Return the candidates that may still be looking for the others.
	 */
	Set<LinkedInstance> withoutTicket() {
		return this.withoutTicket;
	}

	/**
	 * Return the number of peers that have a claim.
	 */
	int candidates() {
		return this.candidates;
	}

	/**
	 * Return how many of those peers hold calls, or wait because they may be cut off.
	 */
	int holders() {
		return this.holders;
	}

	Stream<Map.Entry<NodeName, Claim>> claims() {
		return current().all().stream();
	}

	Stream<Map.Entry<NodeName, Claim>> leaders() {
		return current().leading().stream();
	}

	private Claims current() {
		if (this.claims == null) {
			List<Map.Entry<NodeName, Claim>> all = new ArrayList<>(this.candidates);
			for (LinkedInstance peer : this.peers.values()) {
				if (peer.claim != null) {
					all.add(Map.entry(peer.name, peer.claim));
				}
			}
			this.claims = new Claims(all, all.stream().filter((entry) -> entry.getValue().leading()).toList());
		}
		return this.claims;
	}

	private record Claims(List<Map.Entry<NodeName, Claim>> all, List<Map.Entry<NodeName, Claim>> leading) {
	}

}
