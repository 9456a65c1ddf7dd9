/**
 * Sends evictions to the other instances, and applies theirs. A received eviction is
 * marked at once, and a background thread then removes the entry. Start at {@code
 * BroadcastCaches}.
 */
@Internal
@NullMarked
package io.macula.gossip.cache.eviction;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
