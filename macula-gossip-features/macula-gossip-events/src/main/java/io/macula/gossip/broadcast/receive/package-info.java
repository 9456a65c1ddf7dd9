/**
 * The receiving half of a channel. Other nodes send their events or evictions, the
 * <em>items</em>, in numbered batches. {@code BatchHandler} checks a batch and queues it
 * in the {@code Inbox}, which reports a gap in the numbers as missed items. The channel's
 * own thread then passes the items to the feature's {@code Receiver}. Start at
 * {@code ChannelReceiver}, which wires these together.
 */
@Internal
@NullMarked
package io.macula.gossip.broadcast.receive;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
