/**
 * Identifies a cache key in another JVM, without sending or loading a class. A key
 * travels as a <em>pattern</em> of kinds and scalar values. The receiver rebuilds a
 * simple key, such as a string or a list of numbers, from its pattern. For any other,
 * such as a record or an enum, a {@code KeySearch} compares the pattern with the keys in
 * the cache. Start at {@code KeyPattern}.
 */
@Internal
@NullMarked
package io.macula.gossip.cache.key;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
