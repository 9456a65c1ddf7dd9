package io.macula.gossip.leader;

import org.springframework.context.ApplicationEvent;

/**
 * Published when this instance has become the leader. Granted and revoked events
 * alternate, on a thread of their own.
 */
public final class LeadershipGrantedEvent extends ApplicationEvent {

	/**
	 * Create an event.
	 * @param source the leadership that has changed
	 */
	public LeadershipGrantedEvent(Leadership source) {
		super(source);
	}

	@Override
	public Leadership getSource() {
		return (Leadership) super.getSource();
	}

}
