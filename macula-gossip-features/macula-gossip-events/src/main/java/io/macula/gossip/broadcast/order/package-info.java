/**
 * Keeps an event from overtaking the cache evictions that precede it, although the two
 * travel on separate channels. Before an event, its thread sends the evictions that it
 * <em>owes</em>: those that would otherwise wait for the end of a cached method or a
 * transaction. The event then carries the sender's <em>position</em>, its count of
 * evictions, and the receiver applies that many before it calls a listener. If an
 * eviction's key depends on the method's result, the event is <em>deferred</em> until the
 * method returns. Start at {@code EventOrder}.
 */
@Internal
@NullMarked
package io.macula.gossip.broadcast.order;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
