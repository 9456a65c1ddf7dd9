package io.macula.gossip.leader.runner;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipNode;
import io.macula.gossip.NodeName;
import io.macula.gossip.leader.election.ClusterState;
import io.macula.gossip.support.Departure;
import io.macula.gossip.support.ServiceInternals;

/**
 * Reads the {@link ClusterState} from a service. It asks {@code isRunning()} first,
 * because an application's own service may fail a query while it is stopped. Thread-safe.
 *
 * @param service the service
 * @param healthy tells whether no health check has taken the instance out of rotation
 * @param requestStep makes the election decide soon
 */
record ServiceClusterState(GossipClusterService service, BooleanSupplier healthy,
		Runnable requestStep) implements ClusterState {

	@Override
	public Inputs read() {
		NodeName self = this.service.isRunning() ? this.service.getNodeName() : null;
		return (self != null) ? new Inputs(self, this.service.getTrustedNodes(), this.service.isReady() && canLink())
				: Inputs.NONE;
	}

	@Override
	public boolean isConnected(NodeName node) {
		return this.service.getNode(node).filter(GossipNode::isConnected).isPresent();
	}

	@Override
	public String environment() {
		return Objects.toString(this.service.getEnvironment(), "");
	}

	@Override
	public boolean isOff() {
		return !this.service.isAutoStartup() && !this.service.isRunning();
	}

	@Override
	public boolean canLink() {
		return internals().canLink();
	}

	@Override
	public boolean isConnecting() {
		return this.service.isRunning() && this.service.isConnecting();
	}

	@Override
	public boolean isJoining() {
		return this.service.isRunning() && this.service.isJoining();
	}

	@Override
	public boolean hasLeft(NodeName node) {
		return internals().departureOf(node).isOrderly();
	}

	@Override
	public boolean isGone(NodeName node) {
		return internals().departureOf(node).cause() != Departure.Cause.OTHER;
	}

	@Override
	public void prepareRefusalCheck(NodeName node) {
		internals().prepareRefusalCheck(node);
	}

	@Override
	public CompletableFuture<?> awaitRefusal(NodeName node, Duration timeout) {
		CompletableFuture<?> refused = internals().awaitRefusal(node, timeout);
		refused.thenRun(this.requestStep);
		return refused;
	}

	@Override
	public boolean hasPeers() {
		return internals().hasPeers();
	}

	@Override
	public boolean isHealthy() {
		return this.healthy.getAsBoolean();
	}

	@Override
	public boolean hasBeenReady() {
		return internals().hasBeenReady();
	}

	private ServiceInternals internals() {
		return ServiceInternals.of(this.service);
	}

}
