package io.macula.gossip.leader;

import java.time.Duration;

import io.macula.gossip.Internal;

/**
 * The settings of an election.
 *
 * @param minimumNodes how many candidates, including this one, must support a leader
 * @param initialDelay how long a node listens for the others before it takes a ticket
 * @param maxPause the longest pause after which the others cannot have taken this node
 * down
 */
@Internal
public record ElectionSettings(int minimumNodes, Duration initialDelay, Duration maxPause) {
}
