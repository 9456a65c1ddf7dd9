package io.macula.gossip.event;

import io.macula.gossip.NodeName;

import org.springframework.context.ApplicationEvent;

/**
 * Published when cluster events that another node sent to this one were lost, for example
 * during a partition, while a listener blocked, or because this node cannot read them. It
 * takes their place in the order of that sender's events.
 */
public final class ClusterEventsMissedEvent extends ApplicationEvent {

	private final NodeName sender;

	private final long count;

	/**
	 * Create an event.
	 * @param source the object that publishes it
	 * @param sender the node whose events were lost
	 * @param count how many were lost
	 */
	public ClusterEventsMissedEvent(Object source, NodeName sender, long count) {
		super(source);
		this.sender = sender;
		this.count = count;
	}

	/**
	 * Return the node whose events were lost.
	 * @return its name
	 */
	public NodeName getSender() {
		return this.sender;
	}

	/**
	 * Return how many events were lost.
	 * @return one or more
	 */
	public long getCount() {
		return this.count;
	}

}
