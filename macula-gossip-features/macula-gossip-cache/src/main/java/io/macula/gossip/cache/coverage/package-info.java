/**
 * Finds the application's caches, and decides which are <em>covered</em>, that is, take
 * part in eviction. A cache is covered if {@code macula.gossip.cache.names} includes it
 * and its <em>store</em>, the native cache behind Spring's {@code Cache}, is local to
 * this JVM. A store of an unknown kind is covered only if the cache is listed by name.
 * Cache managers do not list every cache, so those that the application has used are
 * remembered too. Start at {@code CacheFinder}.
 */
@Internal
@NullMarked
package io.macula.gossip.cache.coverage;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
