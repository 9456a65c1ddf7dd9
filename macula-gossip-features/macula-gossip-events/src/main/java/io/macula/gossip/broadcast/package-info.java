/**
 * Ordered, at-most-once delivery to many nodes, shared by cluster events, cache evictions
 * and Spring Cloud Bus. Each of these has a <em>channel</em> with its own queues and
 * threads. An <em>item</em> is one event or eviction, and its <em>audience</em> is all
 * trusted nodes or those of one application. The sender numbers the items for each node
 * and sends them in <em>batches</em>. A lost item is not sent again: the receiver finds
 * the gap in the numbers, and reports it.
 * <p>
 * Start at {@code Broadcast}, which is one channel. Its two halves are in {@code send}
 * and {@code receive}. They share the types in {@code channel} and the format in
 * {@code wire}. {@code order} keeps events behind cache evictions.
 */
@Internal
@NullMarked
package io.macula.gossip.broadcast;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
