package io.macula.gossip.service.peers;

import java.util.List;

import io.macula.gossip.GossipPeerSource;

/**
 * The peer source for the {@code macula.gossip.peers} property.
 *
 * @param peers the configured entries, all of them valid
 */
public record FixedPeers(List<String> peers) implements GossipPeerSource {

	@Override
	public List<String> getPeers() {
		return this.peers;
	}

	@Override
	public String getName() {
		return "macula.gossip.peers";
	}

}
