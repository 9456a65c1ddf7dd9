package io.macula.gossip.service;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.macula.gossip.GossipRefusal;
import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.concurrent.RetryingExecutor;
import io.macula.gossip.membership.Readiness;
import io.macula.gossip.service.config.GossipSettings;
import io.macula.gossip.service.config.LocalState;
import io.macula.gossip.service.dispatch.EventDispatchers;
import io.macula.gossip.service.runtime.GossipSession;
import io.macula.gossip.service.runtime.SessionQueries;
import io.macula.gossip.support.DepartedNode;
import io.macula.gossip.support.Departure;
import io.macula.gossip.support.ServiceInternals;
import io.macula.gossip.support.context.ContextDestruction;
import io.macula.gossip.support.logging.ListenerWatch;
import io.macula.gossip.transport.Transport;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.scheduling.TaskScheduler;

/**
 * Gives the integrations what they need from a {@link MulticastGossipClusterService}
 * beyond its API, such as event queues of their own. Queries go to the current session,
 * and return {@code false} while the node is not running. Thread-safe.
 */
final class MulticastServiceInternals implements ServiceInternals {

	private final EventDispatchers dispatchers;

	private final GossipSettings settings;

	private final LocalState local;

	private final TrustRequirements requirements;

	private final Supplier<@Nullable GossipSession> session;

	private final BooleanSupplier opening;

	MulticastServiceInternals(EventDispatchers dispatchers, GossipSettings settings, LocalState local,
			Supplier<@Nullable GossipSession> session, BooleanSupplier opening, TrustRequirements requirements) {
		this.requirements = requirements;
		this.dispatchers = dispatchers;
		this.settings = settings;
		this.local = local;
		this.session = session;
		this.opening = opening;
	}

	/**
	 * Each feature has its own queue, so no listener or multicaster can delay it.
	 */
	@Override
	public void observe(ApplicationContext context, Consumer<ApplicationEvent> feature, @Nullable Executor thread) {
		ContextDestruction.register(context, this.dispatchers.addFeature(feature, thread));
	}

	@Override
	public RetryingExecutor retrying(Executor executor) {
		TaskScheduler timer = this.settings.collaborators().taskScheduler();
		return new RetryingExecutor(executor,
				(task, delay) -> timer.schedule(task, timer.getClock().instant().plus(delay)));
	}

	@Override
	public Runnable watchTrustedNodes(Runnable task, ScheduledExecutorService executor) {
		Executor retrying = retrying(executor);
		// A rejection stays in the future, and does not reach the gossip loop
		Runnable watcher = () -> CompletableFuture.completedFuture(true).thenRunAsync(task, retrying);
		this.local.watchers().add(watcher);
		return () -> this.local.watchers().remove(watcher);
	}

	@Override
	public boolean hasPeers() {
		return !this.settings.callbacks().peerSources().isEmpty();
	}

	@Override
	public ListenerWatch watchListeners(String events) {
		return this.dispatchers.addWatch(events);
	}

	@Override
	public boolean isStandalone() {
		return this.settings.standalone();
	}

	@Override
	public boolean canLink() {
		return this.settings.collaborators().encryption().problem() == null;
	}

	@Override
	public boolean isOpening() {
		return this.opening.getAsBoolean();
	}

	@Override
	public boolean isFindingNodes() {
		return query(SessionQueries::isFindingNodes);
	}

	@Override
	public boolean isAwaitingPeers() {
		return query(SessionQueries::isAwaitingPeers);
	}

	@Override
	public boolean canKeepLinks() {
		return query(SessionQueries::canKeepLinks);
	}

	@Override
	public Departure departureOf(NodeDownEvent event) {
		GossipSession current = this.session.get();
		return (current != null) ? current.queries().departureOf(event) : Departure.UNKNOWN;
	}

	@Override
	public Departure departureOf(NodeName node) {
		GossipSession current = this.session.get();
		return (current != null) ? current.queries().departureOf(node) : Departure.UNKNOWN;
	}

	@Override
	public boolean isCurrent(GossipRefusal refusal) {
		return query((queries) -> queries.isCurrent(refusal));
	}

	@Override
	public List<DepartedNode> departures() {
		GossipSession current = this.session.get();
		return (current != null) ? current.queries().departures() : List.of();
	}

	@Override
	public void prepareRefusalCheck(NodeName node) {
		GossipSession current = this.session.get();
		if (current != null) {
			current.prepareRefusalCheck(node);
		}
	}

	@Override
	public CompletableFuture<?> awaitRefusal(NodeName node, Duration timeout) {
		GossipSession current = this.session.get();
		return (current != null) ? current.links().awaitRefusal(node, timeout)
				: CompletableFuture.completedFuture(true);
	}

	@Override
	public boolean hasBeenReady() {
		Readiness readiness = this.local.readiness();
		return readiness.ready() || readiness.serial() > 0;
	}

	@Override
	public void requireAllInstances(String setting, Supplier<Optional<String>> problem) {
		this.requirements.add(setting, problem);
	}

	@Override
	public boolean choosesInterface() {
		return this.settings.interfaces().isEmpty() && this.settings.transport() == Transport.sockets();
	}

	@Override
	public List<String> limitations() {
		GossipSession current = this.session.get();
		return (current != null) ? current.queries().warnings() : List.of();
	}

	private boolean query(Predicate<SessionQueries> query) {
		GossipSession current = this.session.get();
		return current != null && query.test(current.queries());
	}

}
