/**
 * Sends this instance's cache changes to the other instances as evictions, and applies
 * theirs. An eviction is sent when its transaction ends, or earlier if the thread
 * publishes an event, which must not overtake it. A received eviction is <em>marked</em>
 * at once: it is recorded in the {@code ChangeLog}, so that reads skip the entry. A
 * background thread then removes the entry from its <em>store</em>, the native cache. If
 * evictions may have been lost, all caches are cleared.
 * <p>
 * Start at {@code BroadcastCaches}, and then read {@code EvictionSender} and
 * {@code EvictionReceiver}.
 */
@Internal
@NullMarked
package io.macula.gossip.cache.eviction;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
