/**
 * Ordered, at-most-once delivery to many nodes, which events, cache evictions and the bus
 * share.
 */
@Internal
@NullMarked
package io.macula.gossip.broadcast;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
