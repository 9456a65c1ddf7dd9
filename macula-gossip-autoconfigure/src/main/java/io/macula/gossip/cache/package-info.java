/**
 * Eviction of local cache entries on the other instances of an application.
 */
@NullMarked
package io.macula.gossip.cache;

import org.jspecify.annotations.NullMarked;
