package io.macula.gossip.event;

import io.macula.gossip.NodeName;

import org.springframework.context.ApplicationEvent;

/**
 * Published when cluster events that another node sent to this one were lost, for example
 * during a partition, while a listener blocked, or because this node cannot read them. It
 * takes their place in the order of that sender's events.
 * <p>
 * It is also published, without an {@link #isExact() exact} count, if events were
 * published while this instance was starting and not yet connected: once, when it has
 * joined, with one of their senders. It is also published if the sender was lost and
 * another instance of its application connects. That loss is reported once, on the nodes
 * that saw it. Other applications get the event only if the sender fell silent.
 */
public final class ClusterEventsMissedEvent extends ApplicationEvent {

	private final NodeName sender;

	private final long count;

	private final boolean exact;

	private final String reason;

	/**
	 * Create an event.
	 * @param source the object that publishes it
	 * @param sender the node whose events were lost
	 * @param count how many were lost
	 */
	public ClusterEventsMissedEvent(Object source, NodeName sender, long count) {
		this(source, sender, count, true, count + " of its events were lost or unreadable");
	}

	/**
	 * Create an event for a loss whose size is unknown.
	 * @param source the object that publishes it
	 * @param sender the node whose events may have been lost
	 */
	public ClusterEventsMissedEvent(Object source, NodeName sender) {
		this(source, sender, 1, false, "it was lost, and its last events may not have arrived");
	}

	static ClusterEventsMissedEvent whileStarting(Object source, NodeName sender) {
		return new ClusterEventsMissedEvent(source, sender, 1, false,
				"events were published while this instance was starting");
	}

	private ClusterEventsMissedEvent(Object source, NodeName sender, long count, boolean exact, String reason) {
		super(source);
		this.reason = reason;
		this.exact = exact;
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
	 * @return one or more; 1 if the number is unknown
	 */
	public long getCount() {
		return this.count;
	}

	/**
	 * Return whether the number of lost events is known.
	 * @return {@code false} if any number may have been lost, including none
	 */
	public boolean isExact() {
		return this.exact;
	}

	@Override
	public String toString() {
		return "ClusterEventsMissedEvent[sender=%s, reason=%s]".formatted(this.sender, this.reason);
	}

}
