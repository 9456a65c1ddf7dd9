package io.macula.gossip.service.runtime;

import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;

import io.macula.gossip.NodeDownEvent;
import io.macula.gossip.NodeName;
import io.macula.gossip.support.Departure;

/**
 * Remembers the {@link Departure} that a {@link NodeDownEvent} reports, for as long as
 * the event is in use. A node that restarts under its name has a new incarnation.
 * Thread-safe.
 */
final class DownEvents {

	private final Map<NodeName, Long> incarnations = new HashMap<>();

	private final Map<NodeDownEvent, Down> events = new WeakHashMap<>();

	synchronized void up(NodeName node, long incarnation) {
		this.incarnations.put(node, incarnation);
	}

	synchronized void down(NodeDownEvent event, Departure.Cause cause, Departure.Trust trust) {
		Long incarnation = this.incarnations.remove(event.getNode().name());
		this.events.put(event, new Down(cause, trust, (incarnation != null) ? incarnation : 0));
	}

	/**
	 * Return the departure of an event.
	 * @param incarnation that of the node's current link, or 0 if it has none
	 */
	synchronized Departure departureOf(NodeDownEvent event, long incarnation) {
		Down down = this.events.get(event);
		return (down != null)
				? new Departure(down.cause(), down.trust(),
						down.incarnation() != 0 && incarnation != 0 && down.incarnation() != incarnation)
				: Departure.UNKNOWN;
	}

	private record Down(Departure.Cause cause, Departure.Trust trust, long incarnation) {

	}

}
