package io.macula.gossip.support;

/**
 * Marks a {@code TaskScheduler} that runs only the starter's gossip loops, so that no
 * task of the application can block it.
 */
public interface PrivateScheduler {

}
