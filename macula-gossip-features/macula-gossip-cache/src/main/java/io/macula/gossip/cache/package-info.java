/**
 * Eviction of local cache entries on the other instances of an application. Each instance
 * keeps its own entries. A change to a cache that {@code macula.gossip.cache.names}
 * covers evicts the entry on the others, and values are never sent. Spring's cache
 * annotations need no further code. {@link io.macula.gossip.cache.ClusterCaches} evicts
 * explicitly, and can wait for the other instances.
 * <p>
 * The sub-packages are internal. {@code annotation} and {@code direct} intercept the
 * application's calls, {@code eviction} sends and applies the evictions, and
 * {@code marks} keeps reads from returning stale entries. {@code coverage} finds the
 * caches that take part, {@code store} knows their providers, and {@code key} identifies
 * a key in another JVM. Maintainers start at {@code eviction.BroadcastCaches}.
 */
@NullMarked
package io.macula.gossip.cache;

import org.jspecify.annotations.NullMarked;
