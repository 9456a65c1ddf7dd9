package io.macula.gossip.leader;

import org.springframework.context.ApplicationEvent;

/**
 * Published when this instance has become the leader. Granted and revoked events
 * alternate, on a thread of their own.
 * <p>
 * Listeners are called one at a time, even with an asynchronous multicaster. Each
 * listener's failure is logged, and the others are still called, unless the multicaster
 * does not extend {@code SimpleApplicationEventMulticaster}. An instance that is cut off
 * can get this event too, so do not release other nodes' work on it.
 * <p>
 * A standalone instance publishes the event before its runners, and start-up waits up to
 * 2 seconds for the listeners.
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
