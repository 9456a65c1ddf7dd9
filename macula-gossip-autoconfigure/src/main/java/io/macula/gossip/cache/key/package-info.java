/**
 * Identifies a cache key in another JVM. Start at {@code KeyPattern}, which describes a
 * key without its classes. A key that the receiver cannot rebuild, such as a record, is
 * found by a {@code KeySearch}.
 */
@Internal
@NullMarked
package io.macula.gossip.cache.key;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
