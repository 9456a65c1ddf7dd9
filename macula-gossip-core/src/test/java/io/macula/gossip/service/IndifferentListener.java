package io.macula.gossip.service;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.distribution.DistributionListener;
import io.macula.gossip.distribution.NodeLink;

/**
 * A listener that ignores every callback.
 */
final class IndifferentListener implements DistributionListener {

	@Override
	public void linkUp(NodeLink link) {
	}

	@Override
	public void linkDown(NodeName node, String reason) {
	}

	@Override
	public void connectFailed(NodeName node, ConnectFailure failure) {
	}

	@Override
	public void probeAnswered(NodeName node) {
	}

}
