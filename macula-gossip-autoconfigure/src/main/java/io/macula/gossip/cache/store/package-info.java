/**
 * Knows the stores behind Spring's caches: whether one is local, and how to list and
 * clear its memory without calling its loader or writer. Start at {@code CacheStore}.
 */
@Internal
@NullMarked
package io.macula.gossip.cache.store;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
