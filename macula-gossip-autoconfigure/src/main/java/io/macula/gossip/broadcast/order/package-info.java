/**
 * Keeps events behind transactions and evictions.
 */
@Internal
@NullMarked
package io.macula.gossip.broadcast.order;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
