/**
 * The optional libraries of the caches.
 */
@Internal
@NullMarked
package io.macula.gossip.cache.library;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
