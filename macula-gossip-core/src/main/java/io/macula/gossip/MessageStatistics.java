package io.macula.gossip;

/**
 * Statistics about messages that other nodes sent to local handlers. Immutable.
 *
 * @param dropped the number of messages dropped since the service was created, because
 * their handler's queue was full (in which case calls fail immediately), they were too
 * large individually or in total, or they could not be read
 */
public record MessageStatistics(long dropped) {

}
