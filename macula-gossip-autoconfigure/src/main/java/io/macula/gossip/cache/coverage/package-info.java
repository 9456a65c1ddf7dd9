/**
 * Finds the application's caches, and decides which of them take part in eviction. Start
 * at {@code CacheFinder}.
 */
@Internal
@NullMarked
package io.macula.gossip.cache.coverage;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
