/**
 * Auto-configuration for cache eviction across instances.
 */
@NullMarked
package io.macula.gossip.autoconfigure.cache;

import org.jspecify.annotations.NullMarked;
