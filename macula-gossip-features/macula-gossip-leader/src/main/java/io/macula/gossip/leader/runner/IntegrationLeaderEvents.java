package io.macula.gossip.leader.runner;

import io.macula.gossip.Internal;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.LeadershipGrantedEvent;
import io.macula.gossip.leader.LeadershipRevokedEvent;

import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;

/**
 * Repeats leadership events as Spring Integration's, which start and stop its role-based
 * endpoints. Its listeners run first, because an application's listener may block.
 */
@Internal
public final class IntegrationLeaderEvents {

	private final LeadershipPublisher publisher;

	private final String role;

	public IntegrationLeaderEvents(LeadershipPublisher publisher, String role) {
		this.publisher = publisher;
		this.role = role;
	}

	@EventListener
	@Order(Ordered.HIGHEST_PRECEDENCE)
	void granted(LeadershipGrantedEvent event) {
		this.publisher
			.publishAndRethrow(new OnGrantedEvent(this, new RoleContext(event.getSource(), this.role), this.role));
	}

	@EventListener
	@Order(Ordered.HIGHEST_PRECEDENCE)
	void revoked(LeadershipRevokedEvent event) {
		this.publisher
			.publishAndRethrow(new OnRevokedEvent(this, new RoleContext(event.getSource(), this.role), this.role));
	}

	private record RoleContext(Leadership leadership, String role) implements Context {

		@Override
		public boolean isLeader() {
			return this.leadership.isLeader();
		}

		@Override
		public void yield() {
			this.leadership.yield();
		}

		@Override
		public String getRole() {
			return this.role;
		}

	}

}
