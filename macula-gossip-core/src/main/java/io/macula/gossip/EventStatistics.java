package io.macula.gossip;

/**
 * Statistics about event delivery. Immutable.
 *
 * @param waiting the number of events queued for delivery to listeners
 * @param dropped the number of events dropped because of a backlog since the service was
 * created: {@link NodeDiscoveredEvent}s, and all events of nodes that joined and left
 * during the backlog
 */
public record EventStatistics(long waiting, long dropped) {

}
