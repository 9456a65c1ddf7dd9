/**
 * Finds, checks and proxies the methods that run only on the leader.
 */
@Internal
@NullMarked
package io.macula.gossip.leader.proxy;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
