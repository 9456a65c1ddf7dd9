package io.macula.gossip.leader;

import org.springframework.context.ApplicationEvent;

/**
 * Published when this instance has stopped being the leader. A connected successor waits
 * until the listeners have returned, for at most 20 seconds. It does not wait for those
 * that are {@code @Async}. Granted and revoked events alternate, on a thread of their
 * own.
 */
public final class LeadershipRevokedEvent extends ApplicationEvent {

	/**
	 * Create an event.
	 * @param source the leadership that has changed
	 */
	public LeadershipRevokedEvent(Leadership source) {
		super(source);
	}

	@Override
	public Leadership getSource() {
		return (Leadership) super.getSource();
	}

}
