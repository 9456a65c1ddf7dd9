package io.macula.gossip.leader.runner;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.leader.election.ClusterState;
import io.macula.gossip.support.Departure;

/**
 * Reads the {@link ClusterState} from a service. It asks {@code isRunning()} first,
 * because an application's own service may fail a query while it is stopped. Thread-safe.
 *
 * @param service the service
 * @param healthy tells whether no health check has taken the instance out of rotation
 * @param requestStep makes the election decide soon
 */
record ServiceClusterState(FeatureNode cluster, BooleanSupplier healthy, Runnable requestStep) implements ClusterState {

	@Override
	public Inputs read() {
		NodeName self = this.cluster.service().isRunning() ? this.cluster.service().getNodeName() : null;
		return (self != null) ? new Inputs(self, this.cluster.service().getTrustedNodes(),
				this.cluster.service().isReady() && canLink()) : Inputs.NONE;
	}

	@Override
	public boolean isConnected(NodeName node) {
		return this.cluster.service().getNode(node).filter(GossipNode::isConnected).isPresent();
	}

	@Override
	public String environment() {
		return Objects.toString(this.cluster.service().getEnvironment(), "");
	}

	@Override
	public boolean isOff() {
		return !this.cluster.service().isAutoStartup() && !this.cluster.service().isRunning();
	}

	@Override
	public boolean canLink() {
		return this.cluster.canLink();
	}

	@Override
	public boolean isConnecting() {
		return this.cluster.service().isRunning() && this.cluster.service().isConnecting();
	}

	@Override
	public boolean isJoining() {
		return this.cluster.service().isRunning() && this.cluster.service().isJoining();
	}

	@Override
	public boolean hasLeft(NodeName node) {
		return this.cluster.departureOf(node).isOrderly();
	}

	@Override
	public boolean isGone(NodeName node) {
		return this.cluster.departureOf(node).cause() != Departure.Cause.OTHER;
	}

	@Override
	public void prepareRefusalCheck(NodeName node) {
		this.cluster.prepareRefusalCheck(node);
	}

	@Override
	public CompletableFuture<?> awaitRefusal(NodeName node, Duration timeout) {
		CompletableFuture<?> refused = this.cluster.awaitRefusal(node, timeout);
		refused.thenRun(this.requestStep);
		return refused;
	}

	@Override
	public boolean hasPeers() {
		return this.cluster.hasPeers();
	}

	@Override
	public boolean isHealthy() {
		return this.healthy.getAsBoolean();
	}

	@Override
	public boolean hasBeenReady() {
		return this.cluster.hasBeenReady();
	}

}
