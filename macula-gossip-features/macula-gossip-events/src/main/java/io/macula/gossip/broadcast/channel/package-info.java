/**
 * The types that the sending and the receiving half of a channel share. A
 * <em>channel</em> carries one kind of traffic, such as cache evictions, and an
 * <em>item</em> is one event or eviction on it. Start at {@code Channel} and
 * {@code Item}. A {@code ChannelPolicy} holds what differs between the channels.
 */
@Internal
@NullMarked
package io.macula.gossip.broadcast.channel;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
