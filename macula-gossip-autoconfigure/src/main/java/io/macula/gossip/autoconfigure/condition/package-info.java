/**
 * Decides which of the starter's beans exist.
 */
@Internal
@NullMarked
package io.macula.gossip.autoconfigure.condition;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
