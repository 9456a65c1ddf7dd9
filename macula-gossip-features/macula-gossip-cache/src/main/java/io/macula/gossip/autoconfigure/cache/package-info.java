/**
 * Auto-configuration for cache eviction across instances.
 */
@Internal
@NullMarked
package io.macula.gossip.autoconfigure.cache;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
