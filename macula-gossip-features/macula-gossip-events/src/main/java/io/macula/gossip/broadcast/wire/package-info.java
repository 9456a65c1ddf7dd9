/**
 * The wire format of a channel. A sender numbers its <em>items</em> (events or
 * evictions), and sends several at a time as a <em>batch</em>. A <em>stream</em> is a
 * random id for one numbering, so that a receiver recognizes a restarted sender. A JVM
 * node gets <em>packed</em> batches, in which each item is a binary that is encoded once
 * for all nodes. A BEAM node gets maps that Elixir code can match on. The response to a
 * batch is a <em>confirmation</em>, which also shows the kind of node. Start at
 * {@code BatchFormat}.
 */
@Internal
@NullMarked
package io.macula.gossip.broadcast.wire;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
