package io.macula.gossip.support;

/**
 * Marks a handler of the starter that ignores untrusted nodes, and whose name does not
 * show that it is the starter's.
 */
public interface ChecksSenders {

}
