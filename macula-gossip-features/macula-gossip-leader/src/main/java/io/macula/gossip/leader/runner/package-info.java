/**
 * Connects the election's rules with Spring and the network. It supplies the timer, the
 * lock and the calls to other instances, delivers the leadership events, and hands the
 * lead over at shutdown. Start at {@code GossipLeadership}, the {@code Leadership} bean.
 * It delegates to a <em>runner</em>: an {@code ElectionRunner} in a cluster, or a
 * {@code StandaloneRunner} in a standalone instance.
 */
@Internal
@NullMarked
package io.macula.gossip.leader.runner;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
