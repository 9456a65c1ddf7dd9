/**
 * Observes the calls that code, and JCache's annotations, make on a {@code Cache}. Start
 * at {@code DirectEvictionPostProcessor}, which proxies the cache managers so that they
 * return wrappers.
 */
@Internal
@NullMarked
package io.macula.gossip.cache.direct;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
