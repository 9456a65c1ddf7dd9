package io.macula.gossip.feature;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.RetryingExecutor;
import io.macula.gossip.support.Departure;
import io.macula.gossip.support.ProcessDirectory;
import io.macula.gossip.support.ServiceInternals;
import io.macula.gossip.support.logging.ListenerWatch;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.util.function.SingletonSupplier;

/**
 * Finds a service's internals once, on first use, because the service may be a proxy
 * whose target does not exist yet.
 */
final class ServiceNode implements FeatureNode {

	private final GossipClusterService service;

	private final Supplier<ServiceInternals> internals;

	private final Supplier<Optional<ProcessDirectory>> processes;

	ServiceNode(GossipClusterService service) {
		this.service = service;
		this.internals = SingletonSupplier.of(() -> ServiceInternals.of(service));
		this.processes = SingletonSupplier
			.of(() -> messenger().filter(ProcessDirectory.class::isInstance).map(ProcessDirectory.class::cast));
	}

	@Override
	public GossipClusterService service() {
		return this.service;
	}

	@Override
	public Optional<GossipMessenger> messenger() {
		return Optional.ofNullable(this.service.getMessenger());
	}

	@Override
	public Optional<String> name() {
		return Optional.ofNullable(this.service.getCluster());
	}

	@Override
	@SuppressWarnings("NullAway") // JDK 17 does not read the core's type annotations
	public <T> CompletableFuture<@Nullable T> call(NodeName node, String process, @Nullable Object request,
			Class<T> type, Duration timeout) {
		ProcessDirectory own = processes().orElse(null);
		return (own != null) ? own.callOwn(node, process, request, type, timeout)
				: this.service.getMessenger().call(node, process, request, type, timeout);
	}

	@Override
	public Optional<ProcessDirectory> processes() {
		return this.processes.get();
	}

	@Override
	public void observe(ApplicationContext context, Consumer<ApplicationEvent> feature, @Nullable Executor thread) {
		this.internals.get().observe(context, feature, thread);
	}

	@Override
	public Runnable watchTrustedNodes(Runnable task, ScheduledExecutorService executor) {
		return this.internals.get().watchTrustedNodes(task, executor);
	}

	@Override
	public Departure departureOf(NodeDownEvent event) {
		return this.internals.get().departureOf(event);
	}

	@Override
	public Departure departureOf(NodeName node) {
		return this.internals.get().departureOf(node);
	}

	@Override
	public void prepareRefusalCheck(NodeName node) {
		this.internals.get().prepareRefusalCheck(node);
	}

	@Override
	public CompletableFuture<?> awaitRefusal(NodeName node, Duration timeout) {
		return this.internals.get().awaitRefusal(node, timeout);
	}

	@Override
	public boolean isStandalone() {
		return this.internals.get().isStandalone();
	}

	@Override
	public boolean canLink() {
		return this.internals.get().canLink();
	}

	@Override
	public boolean isOpening() {
		return this.internals.get().isOpening();
	}

	@Override
	public boolean isFindingNodes() {
		return this.internals.get().isFindingNodes();
	}

	@Override
	public boolean hasPeers() {
		return this.internals.get().hasPeers();
	}

	@Override
	public boolean isAwaitingPeers() {
		return this.internals.get().isAwaitingPeers();
	}

	@Override
	public boolean hasBeenReady() {
		return this.internals.get().hasBeenReady();
	}

	@Override
	public RetryingExecutor retrying(Executor executor) {
		return this.internals.get().retrying(executor);
	}

	@Override
	public ListenerWatch watchListeners(String events) {
		return this.internals.get().watchListeners(events);
	}

}
