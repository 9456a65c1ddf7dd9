package io.macula.gossip.leader.election;

import java.time.Duration;

import io.macula.gossip.Internal;

/**
 * The settings of an election.
 *
 * @param candidate whether this instance takes part, rather than only asking who leads
 * @param minimumNodes how many votes a leader needs, including its own
 * @param minorityWait how long a node that may be cut off does not lead
 * @param initialDelay how long a node listens for the others before it takes a ticket
 * @param maxPause the longest pause after which the others cannot have taken this node
 * down, if they have its timeouts
 * @param minPause the shortest time between two steps that counts as a pause
 */
@Internal
public record ElectionSettings(boolean candidate, int minimumNodes, Duration minorityWait, Duration initialDelay,
		Duration maxPause, Duration minPause) {
}
