/**
 * What the core needs around a message converter, without depending on a JSON library.
 * Start at {@code DeferredConverter}, which looks the converter up on first use, so that
 * the application's mapper is not created early. {@code JsonLimits} bounds the size of
 * received values. {@code CheckingConverter} and {@code MissingHints} report types whose
 * values would not arrive whole.
 */
@Internal
@NullMarked
package io.macula.gossip.support.conversion;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
