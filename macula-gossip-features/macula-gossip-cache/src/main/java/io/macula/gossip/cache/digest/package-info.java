/**
 * Compares a cached value with one in another JVM, without sending it. Start at
 * {@code ValueDigest}.
 */
@Internal
@NullMarked
package io.macula.gossip.cache.digest;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
