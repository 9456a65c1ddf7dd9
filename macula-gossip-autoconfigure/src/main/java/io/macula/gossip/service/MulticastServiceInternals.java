package io.macula.gossip.service;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.macula.gossip.distribution.tls.LinkEncryption;
import io.macula.gossip.service.dispatch.EventDispatchers;
import io.macula.gossip.service.runtime.GossipSession;
import io.macula.gossip.service.runtime.SessionQueries;
import io.macula.gossip.support.ListenerWatch;
import io.macula.gossip.support.ServiceInternals;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEvent;

/**
 * The {@link ServiceInternals} of a {@link MulticastGossipClusterService}.
 */
record MulticastServiceInternals(EventDispatchers dispatchers, LinkEncryption encryption,
		Supplier<@Nullable GossipSession> session) implements ServiceInternals {

	@Override
	public boolean observe(Consumer<ApplicationEvent> feature) {
		this.dispatchers.addFeature(feature);
		return true;
	}

	@Override
	public ListenerWatch watchListeners(String events) {
		return this.dispatchers.addWatch(events);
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
	public List<String> limitations() {
		String problem = this.encryption.problem();
		return (problem != null && !this.encryption.isRequired()) ? List.of(problem) : List.of();
	}

	private boolean query(Predicate<SessionQueries> query) {
		GossipSession current = this.session.get();
		return current != null && query.test(current.queries());
	}

}
