/**
 * The sending half of a channel. Each destination node has an <em>outbox</em>, which
 * numbers the <em>items</em> (events or evictions) and sends them in batches. To a JVM
 * node, most batches go as plain messages, and an occasional call confirms all before it.
 * A <em>receipt</em> collects the outcome of one item on all its nodes, and a lost item
 * is not sent again. While this node is <em>joining</em>, and so may not have found the
 * others yet, items are also <em>held</em> for the nodes that connect later.
 * <p>
 * Start at {@code ChannelSender}, and then read {@code Destinations} and {@code Outbox}.
 */
@Internal
@NullMarked
package io.macula.gossip.broadcast.send;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
