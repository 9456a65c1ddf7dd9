/**
 * Finds the {@code @LeaderOnly} methods, called <em>jobs</em>, and proxies their beans so
 * that each call goes to the {@code JobInvoker}. Most classes here are start-up checks.
 * They refuse the annotation, or warn, where a call would bypass the proxy or a follower
 * would drop work. Start at {@code LeaderOnlyPostProcessor}.
 */
@Internal
@NullMarked
package io.macula.gossip.leader.proxy;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
