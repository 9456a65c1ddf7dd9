/**
 * Intercepts Spring's cache annotations. For each call of an annotated method, a cache
 * that takes part in eviction is replaced with a <em>view</em>. Its reads skip entries
 * that have been evicted on any instance, and its changes are sent to the other instances
 * as evictions. A <em>fill</em>, the put with which {@code @Cacheable} stores a loaded
 * value, is no change and sends nothing. Start at {@code NotifyingCacheInterceptor}.
 */
@Internal
@NullMarked
package io.macula.gossip.cache.annotation;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
