/**
 * Hides the differences between cache providers. A <em>store</em> is the native cache
 * behind Spring's {@code Cache}, and its <em>memory</em> is the entries that it holds in
 * this JVM. Another instance's eviction must change only that memory. It must not call
 * the store's loader, or its writer, which may delete a database row. Start at
 * {@code CacheStore}, which tells whether a store is local, and returns its
 * {@code CacheMemory}. The other classes identify a store, and look through the
 * decorators around it.
 */
@Internal
@NullMarked
package io.macula.gossip.cache.store;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
